"""The former name of `portal.news.service.publication`, kept for programs that use it."""

from portal.news.service.publication import (
    archive_article as archive,
    call_back,
    publish_article as publish,
    publish_version,
    restore_article as restore,
    send_back,
    submit_article as submit,
)

__all__ = ["archive", "call_back", "publish", "publish_version", "restore", "send_back", "submit"]
