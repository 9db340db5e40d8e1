"""What the programmes add to the desk and other shared pages."""
