"""Converts the formatted note of an XMind topic."""

from turbohtml import Text

from daemon.formats.note_apps.conversion import Conversion
from daemon.formats.note_apps.converted_notes import ConvertedNote
from daemon.formats.note_apps.html_text import markdown_of, parse_html


def formatted_note(html: str, conversion: Conversion) -> tuple[str, list[str]]:
    """Return a note as Markdown, and the addresses of topics and files in the map.

    Raises `InvalidError` if it is too complex.
    """
    page, inside = parse_html(html), list[str]()
    for each in page.select("a[href], img[src]"):
        address = each.attr("href") or each.attr("src") or ""
        if address.startswith(("xap:", "xmind:#")):
            inside.append(address)
        elif address.strip().lower().startswith("data:"):
            conversion.unconverted.add(f"<{each.tag}>")
        else:
            continue
        each.insert_before(Text(each.attr("alt") or ""))
        each.unwrap()
    note = ConvertedNote("")
    text = markdown_of(page, note, conversion, lambda _: None, has_hashtags=False)
    return text.strip(), inside
