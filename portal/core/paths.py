"""Paths in the portal that a request may lead back to."""


def own_path(address: str, otherwise: str) -> str:
    """Return an address if it is a local path, else the fallback.

    Backslashes and control characters are refused: browsers read them otherwise than we do.
    """
    odd = "\\" in address or any(c <= " " or c == "\x7f" for c in address)
    if odd or not address.startswith("/") or address.startswith("//"):
        return otherwise
    return address
