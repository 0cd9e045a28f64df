"""Renders the manual as a static site that works from a disk and from the daemon.

All links are relative, and the search index is a script, because a browser does not let
a `file:` page fetch data. HTML in a page is shown as text.
"""

import html
import json
import posixpath
import re
from collections.abc import Collection, Iterator, Sequence
from pathlib import Path
from typing import Final

import msgspec
from markdown_it import MarkdownIt
from markdown_it.token import Token

from daemon.system.manual.pages import DOCS, INDEX, PARTS, markdown_of, page_names

_ASSETS: Final = ("manual.css", "search.js")
_COMMENT: Final = re.compile(r"^<!--.*-->\n", re.MULTILINE)
_WEB: Final = re.compile(r"[a-z]+:")
_PAGE: Final = """\
<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<title>{title} · Fractality</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="{top}manual.css">
<script defer src="{top}search.js"></script>
<header>
<a href="{top}index.html">Fractality manual</a>
<input type="search" placeholder="Search" aria-label="Search the manual">
</header>
<main>
<section id="search-results" aria-label="Search results" hidden></section>
<article>
{content}</article>
</main>
<nav aria-label="Pages">
{navigation}
</nav>
</html>
"""


class _Rendered(msgspec.Struct, frozen=True):
    title: str
    content: str
    sections: list[tuple[str, str, str]]
    """The anchor, the heading and the plain text of each section."""
    links: list[str]
    """The pages and pictures that it refers to, in order."""


def file_of(page: str) -> str:
    """Return the path of a page in the site."""
    return "index.html" if page == INDEX else f"{page}.html"


def site_files() -> dict[str, bytes]:
    """Return all files of the site by their paths."""
    names = [INDEX, *page_names()]
    parser = MarkdownIt("commonmark", {"html": False}).enable("table")
    rendered = {name: _render(parser, name, names) for name in names}
    # The index decides the order of the pages.
    order = [e for e in dict.fromkeys(rendered[INDEX].links + names) if e in rendered]
    pages = {name: rendered[name] for name in order}
    files = {file_of(name): _document(name, pages).encode() for name in pages}
    pictures = {e for page in pages.values() for e in page.links if e not in pages}
    files |= {name: (DOCS / name).read_bytes() for name in pictures}
    files |= {name: Path(__file__).with_name(name).read_bytes() for name in _ASSETS}
    index = [
        (f"{file_of(name)}#{anchor}", page.title, heading, text)
        for name, page in pages.items()
        for anchor, heading, text in page.sections
        if name != INDEX
    ]
    files["sections.js"] = f"self.manualSections = {json.dumps(index)};\n".encode()
    return files


def _document(name: str, pages: dict[str, _Rendered]) -> str:
    top = "../" * name.count("/")
    lines: list[str] = []
    for part in PARTS:
        lines += f"<h2>{part.title()}</h2>", "<ul>"
        for other in (each for each in pages if each.startswith(f"{part}/")):
            current = ' aria-current="page"' if other == name else ""
            address, title = top + file_of(other), html.escape(pages[other].title)
            lines.append(f'<li><a href="{address}"{current}>{title}</a>')
        lines.append("</ul>")
    return _PAGE.format(
        title=html.escape(pages[name].title),
        top=top,
        content=pages[name].content,
        navigation="\n".join(lines),
    )


def _render(parser: MarkdownIt, name: str, pages: Collection[str]) -> _Rendered:
    tokens = parser.parse(_COMMENT.sub("", markdown_of(name)))
    sections = [*_sections(tokens)]
    links = [
        target
        for token in tokens
        for target in _relinked(token.children or (), name, pages)
    ]
    for token in tokens:
        # The content policy allows no `style` attribute.
        if token.attrs.pop("style", None) == "text-align:right":
            token.attrSet("class", "number")
        if token.type == "table_open":
            token.attrSet("tabindex", "0")  # a wide one scrolls
    content = parser.renderer.render(tokens, parser.options, {})
    content = content.replace("<pre>", '<pre tabindex="0">')
    content = re.sub("<th[^>]*></th>", "<td></td>", content)  # for screen readers
    return _Rendered(sections[0][1], content, sections, links)


def _sections(tokens: Sequence[Token]) -> Iterator[tuple[str, str, str]]:
    """Give each heading the anchor that GitHub gives it, and yield its section."""
    starts = [at for at, token in enumerate(tokens) if token.type == "heading_open"]
    anchors: list[str] = []
    for start, end in zip(starts, [*starts[1:], len(tokens)], strict=True):
        heading, *texts = filter(None, map(_plain_text, tokens[start:end]))
        anchor = re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")
        repeats = anchors.count(anchor)
        anchors.append(anchor)
        anchor += f"-{repeats}" if repeats else ""
        tokens[start].attrSet("id", anchor)
        yield anchor, heading, " ".join(" ".join(texts).split())


def _plain_text(token: Token) -> str:
    if token.children is None:
        return " " if token.type == "softbreak" else token.content
    return "".join(map(_plain_text, token.children))


def _relinked(
    tokens: Sequence[Token], page: str, pages: Collection[str]
) -> Iterator[str]:
    """Point links at the site's files, and yield their pages and pictures.

    A link to a file that only the source code has becomes text that names the file.
    """
    folder, missing = posixpath.dirname(page), ""
    for token in tokens:
        address = str(token.attrGet("href") or token.attrGet("src") or "")
        path, sign, anchor = address.partition("#")
        target = posixpath.normpath(posixpath.join(folder, path))
        if token.type == "link_close" and missing:
            token.type, token.content = "text", f" ({missing} in the source code)"
            missing = ""
        elif not path or _WEB.match(path):
            continue
        elif token.type == "image":
            yield target
        elif (name := target.removesuffix(".md")) in pages:
            relative = posixpath.relpath(file_of(name), folder or ".")
            token.attrSet("href", relative + sign + anchor)
            yield name
        else:
            token.type, missing = "text", posixpath.normpath(f"docs/{target}")
