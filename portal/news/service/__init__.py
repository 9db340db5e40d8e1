"""Services for the news, a module for each subject."""
