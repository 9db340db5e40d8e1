"""What people send is read, or refused, in little memory and time: each in a process with a cap."""

import struct
import zlib
from functools import partial
from io import BytesIO

import pytest
from PIL import Image

from portal.platform import files
from portal.web import markdown
from tests.support.resource_limits import run_with_limits

#: The longest text with marks that any page takes.
MOST = 50_000


def chunk(name, body):
    """Return a part of a PNG."""
    return struct.pack(">I", len(body)) + name + body + struct.pack(">I", zlib.crc32(name + body))


def png(width, height, *more, body=b""):
    """Return a PNG that says it is so large, whatever it holds."""
    header = struct.pack(">IIBBBBB", width, height, 8, 0, 0, 0, 0)
    parts = chunk(b"IHDR", header), *more, chunk(b"IDAT", zlib.compress(body)), chunk(b"IEND", b"")
    return b"\x89PNG\r\n\x1a\n" + b"".join(parts)


def jpeg(width, height):
    """Return a JPEG that says it is so large."""
    small = BytesIO()
    Image.new("L", (16, 16)).save(small, "JPEG")
    before, mark, after = small.getvalue().partition(b"\xff\xc0")
    return before + mark + after[:3] + struct.pack(">HH", height, width) + after[7:]


def webp(width, height):
    """Return an animation whose frame is small and whose canvas is so large."""
    small = BytesIO()
    Image.new("RGB", (16, 16)).save(small, "WEBP", lossless=True)
    size = (width - 1).to_bytes(3, "little") + (height - 1).to_bytes(3, "little")
    frame = bytes(6) + (15).to_bytes(3, "little") * 2 + bytes(4) + small.getvalue()[12:]
    parts = {b"VP8X": b"\x02\0\0\0" + size, b"ANIM": bytes(6), b"ANMF": frame}
    body = b"WEBP" + b"".join(
        name + struct.pack("<I", len(part)) + part + bytes(len(part) % 2)
        for name, part in parts.items()
    )
    return b"RIFF" + struct.pack("<I", len(body)) + body


PICTURES = {
    "PNG": lambda: png(65_000, 65_000),
    "a line": lambda: png(2**31 - 1, 1),
    "JPEG": lambda: jpeg(65_500, 65_500),
    "WebP": lambda: webp(16_383, 16_383),
    "profile": lambda: png(16, 16, chunk(b"iCCP", b"a\0\0" + zlib.compress(bytes(100_000_000)))),
    "texts": lambda: png(16, 16, *[chunk(b"zTXt", b"a\0\0" + zlib.compress(bytes(900_000)))] * 100),
}
read_picture = partial(files.picture, name="photo")


@pytest.mark.parametrize("make_picture", PICTURES.values(), ids=PICTURES)
def test_a_small_file_that_becomes_a_huge_picture_is_refused_before_it_does(make_picture):
    small = make_picture()
    assert len(small) < 100_000
    assert run_with_limits(read_picture, small, megabytes=150, seconds=1) == "refused"


def test_the_largest_picture_that_is_taken_keeps_to_what_is_stated():
    largest = png(7000, 7100, body=bytes(7001 * 7100))
    assert run_with_limits(read_picture, largest, megabytes=600, seconds=10) == "done"


def fill(piece):
    """Return as long a text as a page takes, of nothing but one piece."""
    return (piece * MOST)[:MOST]


TEXTS = {
    "quotations": fill("> "),
    "quotations in each other": ">" * MOST,
    "lists in each other": "\n".join("  " * level + "- a" for level in range(220)),
    "brackets": fill("["),
    "links": fill("[a]("),
    "links in links": "[" * 20_000 + "a" + "](b)" * 7_000,
    "stars": fill("**a *b_"),
    "code": " ".join("`" * length for length in range(1, 310)),
    "elements": fill("<a <!--"),
    "addresses": fill("a@a.a,www.a"),
    "bullets": fill("• a\n"),
    "lines": fill("a\n"),
    "headings": fill("# a\n"),
}


@pytest.mark.parametrize("kind", TEXTS)
def test_a_text_with_marks_is_shown_in_little_memory_and_time_whatever_it_says(kind):
    assert run_with_limits(markdown.render, TEXTS[kind], megabytes=200, seconds=5) == "done"


@pytest.mark.parametrize("mark", [">", "- "])
def test_levels_are_counted_and_a_text_within_the_limit_is_shown_whole(mark):
    def text(levels):
        marks = ("  " * level + "- a" for level in range(levels))
        return ">" * levels + " a" if mark == ">" else "\n".join(marks)

    assert [markdown.count_levels(text(levels)) for levels in (0, 1, 10, 11)] == [0, 1, 10, 11]
    shown = markdown.render(text(markdown.MOST_LEVELS))
    assert shown.count("</blockquote>" if mark == ">" else "</li>") == markdown.MOST_LEVELS
    assert "a" in shown.striptags()
