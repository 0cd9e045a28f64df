"""Notion's ids leave the links of its index page."""

from daemon.formats.note_apps.notion import PlainNames


def test_the_index_page_links_to_the_new_names():
    """Namesakes are numbered as their files are. Addresses on the web stay."""
    names, one, two = PlainNames(), "1" * 32, "2" * 32
    page = (
        '<a href="./Q&amp;A%20{}"><a href="Q&amp;A {}"><a href="https://a.org/b%20{}">'
    )

    given = page.format(f"{one}.md", f"{two}.md", one)
    found = names.index_page(given.encode() + b"\xff", "Export/index.html")

    wanted = page.format("", "1.md", one).replace("A%20", "A.md")
    assert found == wanted.encode() + b"\xff"
    assert names.path(f"Export/Q&A {two}.md") == "Export/Q&A 1.md"
