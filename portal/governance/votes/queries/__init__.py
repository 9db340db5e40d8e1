"""What pages and services read of votes."""
