"""The entry point for servers: `gunicorn wsgi:app`."""

import gc

from portal import create_app
from portal.platform.allocator import share_heap_among_threads

share_heap_among_threads()
app = create_app()
gc.freeze()  # what is loaded stays for good, and is not looked through for rubbish again and again
