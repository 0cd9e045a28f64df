"""Takes from a note what explains its subject: the prose, as plain text.

Rule: an excerpt is made from `visible_lines` alone, so nothing hidden is in it.
"""

import re
import unicodedata
from collections.abc import Callable, Iterable, Iterator
from typing import Final

from consensus.records.published_text import MAX_TEXT_BYTES, is_known
from crdt.read_model.text_search.plain_text import plain_text
from daemon.formats.markdown.visible_text import VISIBLE_LINK, VisibleLine

USUAL_BYTES: Final = 700
"""The length of an excerpt that its author has not edited."""
_LEAST_WORDS: Final = 4
_FIELD: Final = re.compile(
    r"\s*+(?:\||(?:[-*+]\s++)?[\w-]++::|\W*+"
    r"(?:tags?|status|links?|related|source|date|up|parent|created|type|topics?)"
    r"[^\w:]*+:)",
    re.IGNORECASE,
)
_DATA: Final = re.compile(r"(?<=;base64,)[\w+/=]++")
_NOISE: Final = re.compile(r"</?[A-Za-z][^<>]{0,500}>|(?<!\S)#[\w/-]++|\b\w++://\S++")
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
    lines: Iterable[VisibleLine],
    most_bytes: int = USUAL_BYTES,
    is_private: Callable[[str], bool] = lambda _: False,
) -> str:
    """Return the first prose among visible lines; empty if there is none.

    A link shows no name of a note for whose target `is_private` is true.
    """
    taken, size = list[str](), 0
    for line in _prose(lines, is_private):
        taken.append(line)
        if (size := size + len(line.encode()) + 1) > most_bytes:
            break
    return _shortened("\n".join(taken), most_bytes)


def compared_text(title: str, excerpt: str) -> str:
    """Return what is embedded of a note or a post, beside its title alone."""
    text = " ".join(f"{title}: {excerpt[:MAX_TEXT_BYTES]}".split())
    cut = text.encode()[:MAX_TEXT_BYTES].decode(errors="ignore")
    return text if cut == text else cut.rsplit(" ", 1)[0]


def without_data(body: str) -> str:
    """Return a text without the bytes of the pictures that stand in it."""
    return _DATA.sub("", body) if ";base64," in body else body


def name_in(target: str) -> str:
    """Return the name of the note in a link's target, without folder and heading."""
    return target.partition("#")[0].rpartition("/")[2].removesuffix(".md").strip()


def _prose(
    lines: Iterable[VisibleLine], is_private: Callable[[str], bool]
) -> Iterator[str]:
    def shown(link: re.Match[str]) -> str:
        target, words = link["target"], link["words"] or ""
        name = name_in(target)
        is_named = not words or name.casefold() in words.casefold()
        if name and is_named and is_private(target):
            return "…"
        return words or name or target.lstrip("#^")

    for line in lines:
        if line.level or line.is_in_table or _FIELD.match(line.text):
            continue
        if len(_WORD.findall(_plain(VISIBLE_LINK.sub("", line.text)))) >= _LEAST_WORDS:
            yield _plain(VISIBLE_LINK.sub(shown, line.text))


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
