"""The entry point for servers: `gunicorn wsgi:app`."""

import gc

from portal import create_app

app = create_app()
gc.freeze()  # what is loaded stays for good, and is not looked through for rubbish again and again
