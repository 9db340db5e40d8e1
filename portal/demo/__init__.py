"""The invented cluster: data, loaded through the services."""
