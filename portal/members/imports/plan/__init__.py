"""Step 2, plan: what each row would change, without writing anything. Start at `rows`."""
