"""What must be true of second factors, and why if it is not."""


def counts_backwards(stored_count: int, new_count: int) -> bool:
    """Tell whether a signature counter suggests a clone. Many passkeys always say 0."""
    return bool(stored_count or new_count) and new_count <= stored_count
