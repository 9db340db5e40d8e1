"""Letters and reports as PDF: tagged, so that they can also be listened to.

Their layouts are in `templates/documents`. What people wrote travels beside them as data, so that
it is text there and nothing else.
"""

import json
import logging
from collections.abc import Mapping
from datetime import datetime
from typing import Any

from portal.config import ROOT
from portal.platform import language

log = logging.getLogger("portal.documents")


def write_pdf(layout: str, title: str, content: Mapping[str, object], *, at: datetime) -> bytes:
    """Set a document in the reader's language; the same content and moment give the same file.

    Its type has Latin, Greek and Cyrillic letters. What somebody wrote in others shows boxes there,
    and the file does not claim that all of it can be read out (PDF/UA). It is tagged all the same,
    and the log says what stood in the way of that claim.
    """
    import typst  # noqa: PLC0415 - heavy, and only where documents are written

    file = ROOT / "templates" / "documents" / f"{layout}.typ"
    inputs = {"title": title, "language": language.current(), "content": json.dumps(content)}
    how: dict[str, Any] = {"root": str(file.parent), "sys_inputs": inputs}
    how["ignore_system_fonts"] = True
    how["timestamp"] = int(at.timestamp())
    try:
        written = typst.compile(str(file), pdf_standards="ua-1", **how)
    except typst.TypstError as error:
        written = typst.compile(str(file), **how)
        log.warning("a document is not PDF/UA", extra={"layout": layout, "why": error.message})
    return bytes(written or b"")
