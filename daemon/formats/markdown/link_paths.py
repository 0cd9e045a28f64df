"""Writes another path into a link, in the style that the link has.

Paths are inside a vault, and those of notes are without `.md`.
"""

import posixpath
import re
from collections.abc import Iterator
from itertools import takewhile
from typing import Final
from urllib.parse import quote, unquote

from crdt.unicode_forms import normalized
from daemon.formats.markdown.links import MarkdownLink, PlacedLink, wiki_links

_ENDS_TARGET: Final = re.compile(r"[\s%#()<>:|\\\[\]\"`$]")
_ENDS_BRACKETED: Final = re.compile(r"[%#<>:|\\]")
"""The characters to percent-encode in a link target in `<…>`."""


def is_dotted(target: str) -> bool:
    """Whether a link target is explicitly relative: it begins with `./` or `../`."""
    return target.startswith(("./", "../"))


def joined(target: str, note: str) -> str:
    """Resolve a link target against the folder of `note`; it may leave the vault."""
    return posixpath.normpath(posixpath.join(posixpath.dirname(note), target))


def relative(path: str, note: str, *, is_dotted: bool = False) -> str:
    """Return `path` relative to a note; with `is_dotted` it begins with a dot."""
    *own, _ = note.split("/")
    *folders, name = path.split("/")
    pairs = zip(own, folders, strict=False)
    shared = sum(1 for _ in takewhile(lambda pair: pair[0] == pair[1], pairs))
    way = "/".join([*[".."] * (len(own) - shared), *folders[shared:], name])
    return f"./{way}" if is_dotted and not way.startswith("../") else way


def forms(
    link: MarkdownLink, path: str, note: str, *, is_exact: bool, is_unique: bool
) -> Iterator[str]:
    """Yield candidate link targets for `path` in `note`, closest in style first.

    `is_exact` says that the link was a relative path, and `is_unique` that no other
    file has the name.
    """
    folder, _, _ = link.target.rpartition("/")
    name = posixpath.basename(path)
    if is_exact or is_dotted(link.target):
        has_dot = link.target.startswith("./") or not link.is_relative
        yield relative(path, note, is_dotted=has_dot)
    elif link.target.startswith("/"):
        yield f"/{path}"
    elif folder and f"/{path}".endswith(f"/{folder}/{name}"):
        yield f"{folder}/{name}"
    elif not folder and is_unique:
        yield name
    yield path
    yield relative(path, note, is_dotted=True)
    yield name


def encoded(part: str, *, is_bracketed: bool = False) -> str:
    """Percent-encode a path part for a Markdown link; letters of all scripts stay."""
    signs = _ENDS_BRACKETED if is_bracketed else _ENDS_TARGET
    return signs.sub(lambda found: quote(found[0]), part)


def retargeted(
    text: str, place: PlacedLink, target: str
) -> tuple[int, int, str] | None:
    """Return (start, end, new text) for a link, None if it cannot have the target.

    Each part of the path that stays keeps its spelling.
    """
    start, end, target = place.folder[0], place.name[1], normalized("NFC", target)
    if not place.link.is_relative:
        found = [each.target for each in wiki_links(f"[[{target}]]")]
        return (start, end, target) if found == [target] else None
    written = {normalized("NFC", unquote(e)): e for e in text[start:end].split("/")}
    is_bracketed = text[start - 1 : start] == "<"
    parts = (
        written.get(part) or encoded(part, is_bracketed=is_bracketed)
        for part in target.split("/")
    )
    ending = "/" if place.link.target.endswith("/") else ""
    return start, end, "/".join(parts) + ending
