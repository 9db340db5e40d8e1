"""IP addresses, and the networks that they stand for."""

from ipaddress import IPv6Address, ip_address, ip_network


def unmapped(address: str) -> str:
    """Return an IPv4 address as such, which a server that listens on IPv6 too calls “::ffff:…”."""
    try:
        return str(IPv6Address(address).ipv4_mapped or address)
    except ValueError:
        return address


def prefix_of(address: str) -> str:
    """Return the network prefix of an IP address."""
    address = unmapped(address)
    try:
        length = 24 if ip_address(address).version == 4 else 48
    except ValueError:
        return ""
    return str(ip_network(f"{address}/{length}", strict=False))


def network_of(address: str | None) -> str:
    """Return what tries are counted under: an IPv4 address, or an IPv6 network, which has many."""
    address = unmapped(address or "")
    return prefix_of(address) if ":" in address else address
