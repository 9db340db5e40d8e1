"""Uploads: known by their content, made harmless, refused with a sentence."""

import struct
import zlib
from dataclasses import replace
from io import BytesIO
from uuid import uuid4
from zipfile import ZipFile

import pillow_heif
import pytest
from PIL import Image
from sqlalchemy import select
from werkzeug.http import parse_options_header

from portal.core.errors import Refused
from portal.extensions import db
from portal.models import StoredFile
from portal.platform import files
from portal.platform.database import transaction
from portal.web.files import OWNERS

PDF = b"%PDF-1.4\n1 0 obj\n<<>>\nendobj\ntrailer\n<<>>\n%%EOF"


def a_picture(kind="PNG", size=(40, 20), **more):
    buffer = BytesIO()
    Image.new("RGB", size, "teal").save(buffer, kind, **more)
    return buffer.getvalue()


def bomb():
    """A PNG of a few hundred bytes that says it has 30 000 by 30 000 pixels."""

    def chunk(name, body):
        crc = zlib.crc32(name + body)
        return struct.pack(">I", len(body)) + name + body + struct.pack(">I", crc)

    header = struct.pack(">IIBBBBB", 30_000, 30_000, 8, 2, 0, 0, 0)
    body = zlib.compress(b"\0" * 1000)
    parts = (chunk(b"IHDR", header), chunk(b"IDAT", body), chunk(b"IEND", b""))
    return b"\x89PNG\r\n\x1a\n" + b"".join(parts)


def test_a_document_is_kept_as_it_is(app):
    upload = files.check_upload(PDF, "Our plan.pdf")
    assert (upload.content, upload.media_type) == (PDF, "application/pdf")
    assert upload.name == "Our plan.pdf"


def test_a_picture_is_written_anew_without_what_it_told_of_its_maker(app):
    exif = Image.Exif()
    exif[0x010E] = "taken at home, 60.39N 5.32E"
    exif[0x0112] = 6  # lies on its side
    upload = files.picture(a_picture("JPEG", (40, 20), exif=exif), "me.jpeg")
    assert b"60.39N" not in upload.content
    assert (upload.media_type, upload.name) == ("image/webp", "me.webp")
    assert (upload.width, upload.height) == (20, 40)
    with Image.open(BytesIO(upload.content)) as again:
        assert dict(again.getexif()) == {}


def a_document(*parts):
    buffer = BytesIO()
    with ZipFile(buffer, "w") as archive:
        for part in parts:
            archive.writestr(part, "<xml/>")
    return buffer.getvalue()


@pytest.mark.parametrize(
    ("content", "ending"),
    [
        (b"\n" + PDF, ".pdf"),
        (b"\xef\xbb\xbf\r\n" + PDF, ".pdf"),
        (a_document("[trash]/0000.dat", "word/document.xml", "[Content_Types].xml"), ".docx"),
        (a_document("docProps/app.xml", "xl/workbook.xml"), ".xlsx"),
        (a_document("ppt/presentation.xml"), ".pptx"),
    ],
)
def test_a_document_that_readers_open_is_taken(app, content, ending):
    assert files.check_upload(content, "plan").name == f"file{ending}"


def test_an_archive_of_pdfs_is_not_taken_for_one(app):
    buffer = BytesIO()
    with ZipFile(buffer, "w") as archive:
        archive.writestr("plan.pdf", PDF)
    with pytest.raises(Refused) as refusal:
        files.check_upload(buffer.getvalue(), "papers.zip")
    assert refusal.value.reason == files.UNKNOWN


def test_a_workbook_with_macros_is_not_renamed_to_one_without(app):
    with pytest.raises(Refused) as refusal:
        files.check_upload(a_document("xl/workbook.xml", "xl/vbaProject.bin"), "Budget.XLSM")
    assert refusal.value.reason.values == {"ending": ".xlsm"}


@pytest.mark.parametrize(
    ("size", "kept"),
    [((1000, 6000), (800, 4800)), ((2000, 1500), (1600, 1200)), ((10, 20_000), (8, 16_383))],
)
def test_a_long_picture_that_stands_for_a_document_stays_readable(app, size, kept):
    upload = files.check_upload(a_picture(size=size), "page.png")
    assert (upload.width, upload.height) == kept


def test_sixteen_bits_of_grey_stay_grey(app):
    buffer = BytesIO()
    Image.new("I;16", (4, 4), 257 * 100).save(buffer, "PNG")
    with Image.open(BytesIO(files.picture(buffer.getvalue(), "scan.png").content)) as again:
        assert all(abs(colour - 100) <= 2 for colour in again.convert("RGB").getpixel((1, 1)))


def test_a_logo_with_a_palette_stays_clear_where_it_is_clear(app):
    logo, buffer = Image.new("P", (4, 4)), BytesIO()
    logo.save(buffer, "PNG", transparency=0)
    with Image.open(BytesIO(files.picture(buffer.getvalue(), "logo.png").content)) as again:
        assert again.convert("RGBA").getpixel((1, 1))[3] == 0


def a_profile():
    """The profile of a telephone whose colours are stronger than those of the web (Display P3)."""

    def numbers(*values):
        return struct.pack(f">{len(values)}i", *(round(value * 65536) for value in values))

    tags = {
        b"wtpt": b"XYZ \0\0\0\0" + numbers(0.9642, 1, 0.8249),
        b"rXYZ": b"XYZ \0\0\0\0" + numbers(0.51512, 0.24120, -0.00105),
        b"gXYZ": b"XYZ \0\0\0\0" + numbers(0.29198, 0.69225, 0.04189),
        b"bXYZ": b"XYZ \0\0\0\0" + numbers(0.15710, 0.06657, 0.78407),
    } | dict.fromkeys((b"rTRC", b"gTRC", b"bTRC"), b"curv" + struct.pack(">IIHH", 0, 1, 0x0233, 0))
    table, body = struct.pack(">I", len(tags)), b""
    for name, value in tags.items():
        table += name + struct.pack(">II", 132 + 12 * len(tags) + len(body), len(value))
        body += value
    header = struct.pack(
        ">I4xI4s4s4s12x4s28x",
        128 + len(table + body),
        0x02400000,
        b"mntr",
        b"RGB ",
        b"XYZ ",
        b"acsp",
    ) + numbers(0.9642, 1, 0.8249)
    return header.ljust(128, b"\0") + table + body


@pytest.mark.parametrize("kind", ["JPEG", "PNG"])
def test_colours_are_those_of_the_pictures_own_profile(app, kind):
    def colour(**more):
        buffer = BytesIO()
        Image.new("RGB", (40, 20), (220, 120, 60)).save(buffer, kind, **more)
        with Image.open(BytesIO(files.picture(buffer.getvalue(), "photo").content)) as again:
            return again.convert("RGB").getpixel((5, 5))

    plain, strong, broken = colour(), colour(icc_profile=a_profile()), colour(icc_profile=b"none")
    assert strong[0] > plain[0] + 5
    assert strong[2] < plain[2] - 5
    assert broken == plain


def test_the_picture_of_a_telephone_is_made_smaller(app):
    buffer = BytesIO()
    Image.new("L", (8064, 6048), 90).save(buffer, "JPEG")
    upload = files.picture(buffer.getvalue(), "photo.jpg")
    assert (upload.width, upload.height) == (1600, 1200)


def test_a_photograph_as_telephones_save_it_is_taken(app):
    pillow_heif.register_heif_opener()
    upload = files.check_upload(a_picture("HEIF", (64, 48)), "IMG_0001.HEIC")
    assert (upload.media_type, upload.name) == ("image/webp", "IMG_0001.webp")
    with Image.open(BytesIO(upload.content)) as kept:
        red, green, blue = kept.convert("RGB").getpixel((30, 20))
    assert (kept.size, red < 20, green > 110, blue > 110) == ((64, 48), True, True, True)


def test_a_large_picture_is_made_smaller(app):
    upload = files.picture(a_picture(size=(3200, 1600)), "wide.png")
    assert (upload.width, upload.height) == (1600, 800)


@pytest.mark.parametrize(
    ("content", "name", "says"),
    [
        (b"", "empty.pdf", "empty"),
        (b"MZ\x90\x00" + b"\0" * 100, "plan.pdf", "cannot take this kind"),
        (b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + b"\0" * 600, "plan.docx", "with a password"),
        (b"<svg onload='alert(1)'/>", "logo.svg", "cannot take this kind"),
        (b"<html><script>", "page.pdf", "holds plain text"),
        (b"%PDF-1.4" + b"x" * (20 * 1024 * 1024), "big.pdf", "too large"),
    ],
)
def test_what_is_not_what_we_take_is_refused_with_a_sentence(app, content, name, says):
    with pytest.raises(Refused) as refusal:
        files.check_upload(content, name)
    assert says in refusal.value.reason.text


@pytest.mark.parametrize(
    ("content", "says"),
    [
        (bomb(), "too many pixels"),
        (PDF, "not a picture"),
        (a_picture()[:60], "not a picture"),
        (b"\x89PNG\r\n\x1a\n", "not a picture"),
        (b"\x89PNG\r\n\x1a\n" + b"x" * (20 * 1024 * 1024), "too large"),
    ],
)
def test_what_is_no_harmless_picture_is_refused_with_a_sentence(app, content, says):
    with pytest.raises(Refused) as refusal:
        files.picture(content, "logo.png")
    assert says in refusal.value.reason.text


@pytest.mark.parametrize(
    ("given", "kept"),
    [
        ("../../etc/passwd.pdf", "passwd.pdf"),
        ("C:\\Users\\me\\plan.docx", "plan.pdf"),
        ('a"b\r\nc.pdf', "a_b__c.pdf"),
        ("søknad nr. 2.PDF", "søknad nr. 2.pdf"),
        ("A\u030arsrapport.pdf", "Årsrapport.pdf"),
        (".pdf", "file.pdf"),
        ("x" * 300 + ".pdf", "x" * 80 + ".pdf"),
    ],
)
def test_only_what_is_harmless_of_a_name_is_kept(given, kept):
    assert files.safe_name(given, ".pdf") == kept


@pytest.fixture
def store_upload(app, session, monkeypatch):
    """Keep an upload under an owner whom only one actor may see."""
    session.commit()
    allowed = set()
    monkeypatch.setitem(OWNERS, "test", lambda id, *, actor: (id, actor and actor.id) in allowed)

    def keep(upload, *, owner=None, readers=()):
        owner = owner or uuid4()
        allowed.update((owner, reader) for reader in readers)
        session.commit()
        with app.app_context(), transaction():
            return files.store_upload(upload, owner_type="test", owner_id=owner, actor=None).id

    return keep


def test_a_file_is_served_under_the_policy_of_the_row_that_owns_it(store_upload, browser, make):
    reader, stranger = make.Person(), make.Person()
    id = store_upload(files.check_upload(PDF, "plan.pdf"), readers=[reader.id])
    browser.get("files.show", id=id, expect=404)
    browser.sign_in(stranger)
    browser.get("files.show", id=id, expect=404)
    browser.sign_in(reader)
    browser.get("files.show", id=id)
    assert browser.response.data == PDF


def test_what_is_not_a_picture_is_only_ever_saved(store_upload, browser):
    id = store_upload(files.check_upload(PDF, "plan.pdf"), readers=[None])
    browser.get("files.show", id=id)
    headers = browser.response.headers
    assert headers["Content-Disposition"] == "attachment; filename=plan.pdf"
    assert headers["X-Content-Type-Options"] == "nosniff"
    assert headers["Cache-Control"] == "private, no-store"
    assert "sandbox" in headers["Content-Security-Policy"]


def test_a_name_in_other_letters_is_sent_as_every_server_takes_it(store_upload, browser):
    id = store_upload(files.check_upload(PDF, "Čoahkkin på nett.pdf"), readers=[None])
    browser.get("files.show", id=id)
    header = browser.response.headers["Content-Disposition"]
    assert header.isascii()
    assert parse_options_header(header) == ("attachment", {"filename": "Čoahkkin på nett.pdf"})


def test_a_public_picture_is_shown_and_may_be_kept(store_upload, browser):
    id = store_upload(files.picture(a_picture(), "logo.png"), readers=[None])
    browser.get("files.show", id=id)
    assert browser.response.headers["Content-Disposition"].startswith("inline")
    assert browser.response.headers["Cache-Control"] == "public, max-age=86400"
    assert browser.response.mimetype == "image/webp"


def test_a_wide_picture_has_a_small_rendition_and_others_are_served_whole(
    store_upload, browser, session
):
    wide = store_upload(files.picture(a_picture(size=(1280, 800)), "wide.png"), readers=[None])
    narrow = store_upload(files.picture(a_picture(size=(300, 200)), "narrow.png"), readers=[None])
    old = store_upload(replace(files.picture(a_picture(size=(900, 90)), "o.png"), small=None),
                       readers=[None])  # fmt: skip
    hidden = store_upload(files.picture(a_picture(size=(900, 90)), "hidden.png"))
    for id, size in ((wide, (640, 400)), (narrow, (300, 200)), (old, (900, 90))):
        browser.get("files.small", id=id)
        with Image.open(BytesIO(browser.response.data)) as seen:
            assert seen.size == size
        assert browser.response.headers["Cache-Control"] == "public, max-age=86400"
    browser.get("files.small", id=hidden, expect=404)


def test_a_file_of_a_kind_of_row_that_nobody_answers_for_is_not_there(app, session, browser):
    session.commit()
    with app.app_context(), transaction():
        upload = files.check_upload(PDF, "plan.pdf")
        id = files.store_upload(upload, owner_type="unheard", owner_id=uuid4(), actor=None).id
    browser.get("files.show", id=id, expect=404)


def test_a_deed_that_is_rolled_back_leaves_no_name_without_bytes(app, session):
    session.commit()
    with app.app_context():
        with pytest.raises(ValueError, match="undone"), transaction():
            upload = files.check_upload(PDF, "plan.pdf")
            files.store_upload(upload, owner_type="test", owner_id=uuid4(), actor=None)
            raise ValueError("undone")
        assert db.session.scalars(select(StoredFile)).all() == []
        db.session.rollback()
