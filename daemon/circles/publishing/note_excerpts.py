"""Takes from a note what explains its subject: the prose, as plain text.

Rule: code, formulas, comments, embeds, tables, fields and tags are never part of it.
"""

import re
import unicodedata
from collections.abc import Callable, Iterator
from typing import Final

from consensus.records.published_text import MAX_TEXT_BYTES, is_known
from crdt.read_model.text_search.plain_text import plain_text

USUAL_BYTES: Final = 700
"""The length of an excerpt that its author has not edited."""
_MOST_READ: Final = 50_000
_LEAST_WORDS: Final = 4
_FRONT: Final = re.compile(r"\A---[ \t]*\n.*?\n---[ \t]*(?:\n|\Z)", re.DOTALL)
_HIDDEN: Final = re.compile(
    r"(```|~~~|\$\$|%%).*?(?:\1|\Z)|<!--.*?(?:-->|\Z)|<%.*?(?:%>|\Z)", re.DOTALL
)
_NO_PROSE: Final = re.compile(
    r"\s*+(?:#{1,6}\s|\||(?:[-*+]\s++)?[\w-]++::|\W*+"
    r"(?:tags?|status|links?|related|source|date|up|parent|created|type|topics?)"
    r"[^\w:]*+:)",
    re.IGNORECASE,
)
_EMBED: Final = re.compile(
    r"!\[\[[^\[\]\n]{0,500}\]\]|!\[[^\[\]\n]{0,500}\]\([^\n)]{0,999}\)"
)
_LINK: Final = re.compile(
    r"\[\[([^\[\]|\n]{0,500})(\|[^\[\]\n]{0,500})?\]\]"
    r"|\[([^\[\]\n]{0,500})\]\(<?(?!\w+:)([^\n)>]{1,999})>?\)"
)
_DATA: Final = re.compile(r"(?<=;base64,)[\w+/=]++")
_NOISE: Final = re.compile(r"</?[A-Za-z][^<>]{0,500}>|(?<!\S)#[\w/-]++|https?://\S++")
_WORD: Final = re.compile(r"[\u0e00-\u0eff\u3040-\u30ff\u3400-\u9fff]{1,2}|[^\W\d]{2,}")
_SENTENCE_END: Final = re.compile(r"[.!?](?=\s)|[。！？\n]")  # noqa: RUF001  # Chinese
_TITLE_WORD: Final = re.compile(r"[^\W\d_]{2,}|\b[^\W\d_][+#]")
_GENERIC: Final = frozenset(
    """
    chapter ch part section unit week day lecture lec lesson session module tutorial lab
    exercise assignment homework note notes untitled new copy draft readme index home
    inbox todo tasks misc template introduction intro overview summary conclusion
    references reference resources links linking related example examples definition
    questions daily weekly journal meeting of the and st nd rd th
    kapitel teil woche tag vorlesung übung notiz notizen unbenannt einleitung überblick
    zusammenfassung fazit quellen beispiel
    monday tuesday wednesday thursday friday saturday sunday january february march
    april may june july august september october november december
    """.split()  # noqa: SIM905  # shorter than a list
)


def says_nothing(title: str) -> bool:
    """Whether a title names no subject, like `Chapter 2`, `Summary` or a date."""
    words = _TITLE_WORD.findall(title.casefold())
    return all(word in _GENERIC for word in words) and not (
        len(title) == 1 and title.isalpha()
    )


def excerpt_of(
    body: str,
    most_bytes: int = USUAL_BYTES,
    is_private: Callable[[str], bool] = lambda _: False,
) -> str:
    """Return the first prose of a text, line by line; empty if it has none.

    A link shows no name of a note for whose target `is_private` is true.
    """
    lines, size = list[str](), 0
    for line in _prose(body, is_private):
        lines.append(line)
        if (size := size + len(line.encode()) + 1) > most_bytes:
            break
    return _shortened("\n".join(lines), most_bytes)


def compared_text(title: str, excerpt: str) -> str:
    """Return what is embedded of a note or a post, beside its title alone."""
    text = " ".join(f"{title}: {excerpt[:MAX_TEXT_BYTES]}".split())
    cut = text.encode()[:MAX_TEXT_BYTES].decode(errors="ignore")
    return text if cut == text else cut.rsplit(" ", 1)[0]


def without_data(body: str) -> str:
    """Return a text without the bytes of the pictures that stand in it."""
    return _DATA.sub("", body) if ";base64," in body else body


def _prose(body: str, is_private: Callable[[str], bool]) -> Iterator[str]:
    def shown(link: re.Match[str]) -> str:
        target, alias = link[1] or link[4] or "", (link[2] or "")[1:] or link[3] or ""
        name = target.partition("#")[0].rpartition("/")[2].removesuffix(".md")
        is_name = not alias or alias.casefold() == name.replace("%20", " ").casefold()
        if is_name and is_private(target):
            return "…"
        return alias or name or target.lstrip("#^")

    text = _HIDDEN.sub("", _FRONT.sub("", without_data(body)[:_MOST_READ]))
    for line in text.splitlines():
        if _NO_PROSE.match(line):
            continue
        marked = _EMBED.sub(" ", line)
        if len(_WORD.findall(_plain(_LINK.sub("", marked)))) >= _LEAST_WORDS:
            yield _plain(_LINK.sub(shown, marked))


def _plain(line: str) -> str:
    words = _NOISE.sub(" ", plain_text(line)).split()
    text = unicodedata.normalize("NFC", " ".join(words))
    if text.isascii() and text.isprintable():
        return text
    # Joiners are not printable, but some scripts need them.
    return "".join(
        each
        for each in text
        if is_known(each) and (each.isprintable() or each in "\u200c\u200d")
    )


def _shortened(text: str, most_bytes: int) -> str:
    """Cut at the end of a sentence if there is one in the second half."""
    if len(text.encode()) <= most_bytes:
        return text
    cut = text.encode()[: most_bytes - len("…".encode())].decode(errors="ignore")
    ends = [each.end() for each in _SENTENCE_END.finditer(cut, len(cut) // 2)]
    return cut[: ends[-1]].rstrip() if ends else cut.rsplit(" ", 1)[0] + "…"
