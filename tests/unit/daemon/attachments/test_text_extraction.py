"""A file gives its text or the reason why not, within limits."""

import json

import pytest

from crdt.read_model.words.terms import term_forms
from daemon.attachments.pdf_worker import whole_words
from daemon.attachments.text_extraction import Extracted, Limits, extract
from tests.support.daemons.pdfs import pdf

LOCK = f"/Encrypt<</Filter/Standard/V 1/R 2/P -4/O({'o' * 32})/U({'u' * 32})>>/Root"
TEXT = "Grüße aus Köln\r\nan alle"


async def read(kind, content, **limits):
    return await extract(kind, len(content), [content], Limits(**limits))


@pytest.mark.parametrize(
    ("content", "expected"),
    [
        (pdf(2), Extracted([(1, "Sheet 1"), (2, "Sheet 2")])),
        (pdf(2)[:60], Extracted([], "damaged")),
        (b"", Extracted([], "damaged")),
        (pdf(1).replace(b"/Root", LOCK.encode()), Extracted([], "encrypted")),
        (pdf(1).replace(b"Tj", b"  "), Extracted([(1, "")], "no text layer")),
    ],
    ids=["whole", "cut", "empty", "encrypted", "scanned"],
)
async def test_a_pdf_gives_its_pages(content, expected):
    """The real process reads it."""
    assert await read("pdf", content) == expected


@pytest.mark.parametrize("limit", ["pdf_bytes", "memory_bytes", "cpu_seconds"])
async def test_a_limit_ends_the_process(limit):
    """Also before it has read its input."""
    assert await read("pdf", pdf(2000), **{limit: 0}) == Extracted([], "too large")


async def test_a_long_text_is_cut():
    """Its beginning is searched."""
    assert await read("pdf", pdf(3), characters=9) == Extracted(
        [(1, "Sheet 1"), (2, "Sh")], "too large"
    )
    assert await read("text", b"abc", characters=2) == Extracted(
        [(None, "ab")], "too large"
    )


@pytest.mark.parametrize(
    "encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "cp1252"]
)
async def test_a_text_is_read_as_it_was_saved(encoding):
    """As Notepad saves it, too."""
    assert await read("text", TEXT.encode(encoding)) == Extracted([(None, TEXT)])


async def test_a_canvas_gives_what_a_reader_sees():
    """Not the names and ids of its JSON."""
    canvas = {
        "nodes": [{"id": "a", "text": "# Plant"}, {"label": "Bed"}],
        "edges": [{"label": "then"}],
    }

    assert (await read("canvas", json.dumps(canvas).encode())).pages == [
        (None, "Plant\nBed\nthen")
    ]
    assert await read("canvas", b'{"nodes": [') == Extracted([], "damaged")


def test_words_that_a_pdf_splits_are_joined():
    """As TeX sets them."""
    text = whole_words("invenc\xb8\u02dcao l\xb4ogica f\xa8ur Haus\ufffedach")

    assert term_forms(text) == ["invencao", "logica", "fur", "hausdach"]
