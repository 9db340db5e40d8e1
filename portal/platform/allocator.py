"""How a process of the web server gets its memory."""

import ctypes
import os
import platform

#: The option of `mallopt` in glibc's `malloc.h`.
M_ARENA_MAX = -8


def share_heap_among_threads() -> None:
    """Let all threads use one heap, unless `MALLOC_ARENA_MAX` says otherwise.

    With glibc each has its own, and keeps there for good the 19 MiB of a password that it checked.
    """
    if platform.libc_ver()[0] == "glibc" and "MALLOC_ARENA_MAX" not in os.environ:
        ctypes.CDLL(None).mallopt(M_ARENA_MAX, 1)
