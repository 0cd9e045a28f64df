"""A file gives its text or the reason why not, within limits."""

import json
import unicodedata

import pytest

from crdt.read_model.text_search.terms import term_forms
from daemon.attachments.text_extraction import Extracted, Limits, extract
from tests.support.daemons.pdfs import pdf, pdf_page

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


async def has_phrases(content, *phrases):
    """Return the phrases whose terms stand side by side on a PDF's one page."""
    ((_, text),) = (await read("pdf", content)).pages
    terms = f" {' '.join(term_forms(text))} "
    return [each for each in phrases if f" {' '.join(term_forms(each))} " in terms]


async def test_a_hyphen_at_the_end_of_a_line_has_both_readings():
    """Phrases match in each, but not from the page's end into a second reading."""
    content = pdf_page(
        "(It is a well-) Tj T* (known fact of inter-) Tj T* (national trade) Tj"
    )
    wanted = [
        "a well-known fact of international trade",
        "a wellknown fact",
        "inter-national",
    ]

    assert await has_phrases(content, *wanted, "trade it") == wanted


@pytest.mark.parametrize(
    ("drawn", "shown"),
    [
        (r"[(premi\001) 600 (ere Sm\003) 600 (aland)] TJ", "première Småland"),
        (r"[(Dvo\002) 600 (r\264) 600 (ak gar\270) 600 (con)] TJ", "Dvořák garçon"),
        (r"[(S) 600 (\270ahin co\264) 600 (s)] TJ", "Şahin coś"),
        (r"(M) Tj 6 2.5 Td (\250) Tj 0 -2.5 Td (UNCHEN a) Tj", "MÜNCHEN a"),
        (r"(John\264s \001ls\001) Tj", "John\xb4s `ls`"),
        (r"(f\250ur) Tj", "für"),
    ],
    ids=["before", "consonants", "after", "raised", "no accents", "no metrics"],
)
async def test_separate_accents_join_their_letters(drawn, shown):
    """As TeX draws them."""
    ((_, text),) = (await read("pdf", pdf_page(drawn))).pages

    assert unicodedata.normalize("NFC", text).split() == shown.split()


async def test_form_fields_and_comments_are_read():
    """But not what the page hides."""
    content = pdf_page(
        "(Order) Tj",
        "/Subtype/Widget/FT/Tx/T(a)/V(Orchard Lane)",
        "/Subtype/Widget/FT/Ch/Ff 131072/T(b)/Opt[[(k1)(Apple)][(k2)(Pear)]]/V(k2)",
        "/Subtype/Text/Contents<FEFF004D00FC0068006C0065>",
        "/Subtype/FreeText/Contents(Call first)",
        "/Subtype/Widget/FT/Tx/Ff 8192/T(c)/V(secret)",
        "/Subtype/Widget/FT/Btn/T(d)/V/Yes",
        "/Subtype/FreeText/F 2/Contents(hidden)",
    )
    wanted = ["Orchard Lane", "Pear", "Mühle", "Call first"]
    unwanted = "secret", "Yes", "hidden", "Apple", "k2", "Order Orchard"

    assert await has_phrases(content, *wanted, *unwanted) == wanted
