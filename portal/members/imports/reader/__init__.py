"""Step 1, read: from a file to the values of each row. Start at `layout`, then `values`."""
