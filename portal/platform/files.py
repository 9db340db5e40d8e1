"""Uploaded files: known by their content, kept in a store, made of harmless bytes.

Pictures are decoded and written anew, so that nothing of the sender's file but its picture is
left: no place, no camera, no script. This is heavy work and belongs before the writing transaction.
"""

import logging
import re
from collections.abc import Collection, Iterator
from dataclasses import dataclass, replace
from datetime import timedelta
from hashlib import sha256
from io import BytesIO
from pathlib import Path
from threading import Lock
from typing import TYPE_CHECKING
from unicodedata import normalize
from uuid import UUID

from sqlalchemy import select
from uuid_utils.compat import uuid7

from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import Actor, StoredFile
from portal.platform import file_store, jobs
from portal.platform.file_store import store
from portal.platform.spreadsheets import OLE

if TYPE_CHECKING:
    from PIL.Image import Image

log = logging.getLogger("portal.files")

DISCARD = "files.discard"
LARGEST_FILE = 20 * 1024 * 1024
#: Decoding costs memory by the pixel, whatever the file weighs: up to 500 megabytes for these.
#: Telephones take pictures of 48 million.
MOST_PIXELS = 50_000_000
LONGEST_SIDE = 1600
#: A picture that stands for a document is not made narrower than this, as far as WebP allows.
READABLE_WIDTH, LONGEST_WEBP = 800, 16_383
#: How wide a picture is kept for lists and small screens, beside the whole one.
SMALL_WIDTH = 640
#: A picture may need some hundred megabytes while it is read, so a process reads one at a time.
ONE_AT_A_TIME = Lock()
#: What a picture can be made smaller in as it is; others are put into this form before.
SMOOTH = {"L", "LA", "RGB", "RGBA", "CMYK"}

DOCUMENTS = {
    "application/pdf": ".pdf",
    "application/vnd.openxmlformats-officedocument.wordprocessingml.document": ".docx",
    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": ".xlsx",
    "application/vnd.openxmlformats-officedocument.presentationml.presentation": ".pptx",
}
#: What the archive of a document holds, in whatever order its program wrote it.
PARTS = (b"word/document", b"xl/workbook", b"ppt/presentation")
#: Office does not open these under the ending of the document that they resemble.
OTHER_OFFICE = frozenset(
    ".docm .dotm .dotx .potm .potx .ppsm .ppsx .pptm .xlsb .xlsm .xltm .xltx".split()  # noqa: SIM905
)
#: Readers look for the beginning of a PDF a little way into the file.
PDF = re.compile(rb"[^<]{0,1019}%PDF-")
PICTURES = {"image/png": "PNG", "image/jpeg": "JPEG", "image/webp": "WEBP"} | {
    "image/heic": "HEIF",  # what telephones save
    "image/heif": "HEIF",
}
#: What a browser offers to choose; some know the pictures of telephones by their ending alone.
ACCEPTED_PICTURES = ",".join([*PICTURES, ".heic", ".heif"])
ACCEPTED = ",".join([*DOCUMENTS.values(), ACCEPTED_PICTURES])

TOO_LARGE = Sentence(N_("This file is too large. Choose one of at most %(most)s megabytes."))
NOT_A_PICTURE = Sentence(
    N_("This is not a picture that we can read. Choose a PNG, JPEG, WebP or HEIC.")
)
TOO_MANY_PIXELS = Sentence(
    N_("This picture has too many pixels. Choose one of at most 50 megapixels.")
)
UNKNOWN = Sentence(N_("We cannot take this kind of file. Choose a PDF, a Word, Excel or PowerPoint"
                      " document, or a picture."))  # fmt: skip
MISNAMED = N_(
    "This file is named %(ending)s, but it holds plain text. Save it as a document of that kind or"
    " as a PDF, and choose that."
)
OLD = Sentence(
    N_("This is an old Office document, or one with a password. Save it as a PDF, or as a newer"
       " document without a password, and choose that.")
)  # fmt: skip
SPECIAL = N_(
    "We cannot take a %(ending)s file. Save it as a PDF, or as .docx, .xlsx or .pptx, and choose"
    " that."
)
EMPTY = Sentence(N_("This file is empty. Choose another."))


@dataclass(frozen=True, kw_only=True)
class Upload:
    """Bytes that passed the checks and wait to be kept; `key` is where they are stored already."""

    content: bytes
    name: str
    media_type: str
    width: int | None = None
    height: int | None = None
    small: bytes | None = None
    key: str = ""


def check_upload(content: bytes, name: str) -> Upload:
    """Take a document or picture as an upload. Raises Refused with the reason."""
    check_size(content, LARGEST_FILE)
    media_type, ending = media_type_of(content), Path(name).suffix.lower()
    if media_type in PICTURES:
        return picture(content, name, readable=True)
    if ending in OTHER_OFFICE:
        raise Refused(Sentence(SPECIAL, {"ending": ending}))
    if content.startswith(OLE):
        raise Refused(OLD)
    if media_type not in DOCUMENTS:
        misnamed = ending in DOCUMENTS.values() and b"\x00" not in content[:1024]
        raise Refused(Sentence(MISNAMED, {"ending": ending}) if misnamed else UNKNOWN)
    return Upload(
        content=content, name=safe_name(name, DOCUMENTS[media_type]), media_type=media_type
    )


def picture(content: bytes, name: str, *, readable: bool = False) -> Upload:
    """Take a picture: read it, turn it upright, shrink it, and write it anew as WebP."""
    from PIL import Image, ImageOps, UnidentifiedImageError  # noqa: PLC0415 - heavy

    check_size(content, LARGEST_FILE)
    kind = PICTURES.get(media_type_of(content))
    if kind is None:
        raise Refused(NOT_A_PICTURE)
    if kind == "HEIF":
        register_heif_opener()
    Image.MAX_IMAGE_PIXELS = None  # opening reads no pixels; we count them before any are read
    try:
        with ONE_AT_A_TIME, Image.open(BytesIO(content), formats=(kind,)) as opened:
            if opened.width * opened.height > MOST_PIXELS:
                raise Refused(TOO_MANY_PIXELS)
            whole = opened if opened.mode in SMOOTH else make_resizable(opened)
            side = readable_length(*whole.size) if readable else LONGEST_SIDE
            whole.thumbnail((side, side))  # first, so that all else is cheap
            image = in_colours_of_the_web(ImageOps.exif_transpose(whole)).convert("RGBA")
    except (UnidentifiedImageError, OSError, SyntaxError, ValueError) as error:
        raise Refused(NOT_A_PICTURE) from error
    return Upload(
        content=as_webp(image),
        name=safe_name(name, ".webp"),
        media_type="image/webp",
        width=image.width,
        height=image.height,
        small=small_rendition(image),
    )


def readable_length(width: int, height: int) -> int:
    """Return how long a picture of text may stay, such as the screenshot of a whole page."""
    length = READABLE_WIDTH * max(width, height) // min(width, height)
    return min(max(length, LONGEST_SIDE), LONGEST_WEBP)


def register_heif_opener() -> None:
    """Let Pillow read what telephones save."""
    import pillow_heif  # noqa: PLC0415 - heavy

    pillow_heif.register_heif_opener()


def make_resizable(image: "Image") -> "Image":
    """Put a picture into a form in which it can be made smaller; scanners write 16 bits of grey."""
    if image.mode.startswith("I"):
        return image.point(lambda grey: grey / 257).convert("L")
    return image.convert("RGBA")


def in_colours_of_the_web(image: "Image") -> "Image":
    """Keep the colours that a picture has by its own profile, which is not written with it."""
    from PIL import ImageCms  # noqa: PLC0415 - heavy

    profile = image.info.get("icc_profile")
    if not profile or image.mode == "LA":
        return image
    try:
        own = ImageCms.ImageCmsProfile(BytesIO(profile))
        mode = "RGBA" if image.mode == "RGBA" else "RGB"
        web = ImageCms.createProfile("sRGB")
        return ImageCms.profileToProfile(image, own, web, outputMode=mode) or image
    except (ImageCms.PyCMSError, OSError):  # a broken profile, or of another kind of picture
        return image


def as_webp(image: "Image") -> bytes:
    """Write a picture anew."""
    clean = BytesIO()
    image.save(clean, "WEBP", quality=85, method=4)
    return clean.getvalue()


def small_rendition(image: "Image") -> bytes | None:
    """Return a picture as lists show it, if it is wider than that."""
    if image.width <= SMALL_WIDTH:
        return None
    height = max(1, round(image.height * SMALL_WIDTH / image.width))
    return as_webp(image.resize((SMALL_WIDTH, height)))


def check_size(content: bytes, most: int) -> None:
    """Refuse what is empty or too large."""
    if not content:
        raise Refused(EMPTY)
    if len(content) > most:
        raise Refused(Sentence(TOO_LARGE.text, {"most": most // (1024 * 1024)}))


def media_type_of(content: bytes) -> str:
    """Return the media type that the content has, whatever its name says."""
    import filetype  # noqa: PLC0415 - only where files arrive

    if content.startswith(b"PK\x03\x04"):  # first: an archive may begin with a PDF that it holds
        return office_type_of(content)
    if PDF.match(content):
        return "application/pdf"
    file_type = filetype.guess(content)
    return str(file_type.mime) if file_type else ""


def office_type_of(content: bytes) -> str:
    """Return which document an archive is, by the list of its parts, which stands at its end."""
    end = content.rfind(b"PK\x05\x06")
    listed = content[int.from_bytes(content[end + 16 : end + 20], "little") : end]
    return next(
        (kind for kind, part in zip([*DOCUMENTS][1:], PARTS, strict=True) if part in listed), ""
    )


def safe_name(name: str, ending: str) -> str:
    """Keep what is harmless of a file's name, with the ending that its content deserves."""
    name = normalize("NFC", name)  # a Mac may send “å” as two characters
    stem = Path(name.replace("\\", "/")).name.rpartition(".")[0] or "file"
    harmless = "".join(c if c.isalnum() or c in " -_." else "_" for c in stem).strip(" ._")
    return (harmless or "file")[:80] + ending


def store_bytes(upload: Upload, *, folder: str = "uploads") -> Upload:
    """Put the bytes in the store, before the transaction that will name them.

    The store may be slow, and on SQLite everybody waits for whoever writes. The key is new for
    every upload and says nothing of its content.
    """
    key = f"{folder}/{uuid7().hex}"
    file_store.write(key, upload.content)
    if upload.small:
        file_store.write(small_key(key), upload.small)
    return replace(upload, key=key)


def copy_file(row: StoredFile) -> Upload:
    """Return a stored file as one of its own, which stays when the first is discarded."""
    small = read_small(row) if row.width and row.width > SMALL_WIDTH else None
    upload = Upload(
        content=read(row),
        name=row.name,
        media_type=row.media_type,
        width=row.width,
        height=row.height,
        small=small,
    )
    return store_bytes(upload, folder=row.owner_type)


def store_upload(
    upload: Upload, *, owner_type: str, owner_id: UUID, actor: Actor | None
) -> StoredFile:
    """Put a row in the transaction, and the bytes in the store unless they are there already.

    The bytes go first: a deed that is rolled back leaves bytes that nobody names, never a name
    without bytes.
    """
    if not upload.key:
        upload = store_bytes(upload, folder=owner_type)
    row = StoredFile(
        key=upload.key,
        name=upload.name,
        media_type=upload.media_type,
        size=len(upload.content),
        sha256=sha256(upload.content).hexdigest(),
        width=upload.width,
        height=upload.height,
        owner_type=owner_type,
        owner_id=owner_id,
        uploaded_by_id=actor and actor.id,
    )
    db.session.add(row)
    db.session.flush()
    return row


def named_keys(keys: Collection[str]) -> set[str]:
    """Return those of some keys in the store that a row names."""
    return set(db.session.scalars(select(StoredFile.key).where(StoredFile.key.in_(keys))))


def discard(row: StoredFile) -> None:
    """Take a file away with the deed that needs it no longer; its bytes go when that is kept."""
    jobs.enqueue(DISCARD, {"key": row.key}, key=f"{DISCARD}:{row.id}")
    db.session.delete(row)


@jobs.job(DISCARD, patience=timedelta(days=2))
def remove_bytes(key: str) -> None:
    """Take the bytes of a file out of the store, if they are still there."""
    for path in (key, small_key(key)):
        file_store.delete(path)


def read(row: StoredFile) -> bytes:
    """Return the bytes of a stored file. Raises FileNotFoundError when the store lost them."""
    try:
        return file_store.read(row.key)
    except FileNotFoundError:
        log.error("a stored file is gone", extra={"key": row.key})
        raise


def small_key(key: str) -> str:
    """Name where the small rendition of a picture is, if there is one."""
    return f"{key}.{SMALL_WIDTH}"


def read_small(row: StoredFile) -> bytes:
    """Return a picture as lists show it: whole if it is narrow, or older than small renditions."""
    if row.width is None or row.width <= SMALL_WIDTH:
        return read(row)
    try:
        return file_store.read(small_key(row.key))
    except FileNotFoundError:
        return read(row)


def every_key() -> Iterator[str]:
    """Name everything in the store."""
    return file_store.list_keys(store(patient=True))


#: The name of earlier versions, which other programs may use.
keep = store_upload
