"""The former name of `portal.news.service.articles`, kept for programs that use it."""

from portal.news.service.articles import (
    Details,
    Text,
    add_version as write,
    edit_details,
    edit_text,
    make_article,
)

__all__ = ["Details", "Text", "edit_details", "edit_text", "make_article", "write"]
