"""Finds the links, the tags and the first heading in the text of a note.

What counts is what Obsidian shows as a link or tag; `docs/reference/formats.md` says
where these rules come from. Rule: every search takes linear time for any text.
"""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping
from enum import Enum, auto
from itertools import chain
from typing import Final
from urllib.parse import unquote

import msgspec

from crdt.unicode_forms import normalized
from daemon.formats.markdown.inline_spans import InlineSpans
from daemon.formats.markdown.parse_cache import ParseCache
from daemon.formats.markdown.parsed_text import parse
from daemon.formats.markdown.passage_scanner import scan
from daemon.formats.markdown.passages import (
    Passages,
    leading_lines,
    may_have_top_headings,
    reference_name,
)

_INNER: Final = r"\[[^\[\]\n]*\]"
WIKI_LINK: Final = (
    rf"\[\[(?!{_INNER}\]\])(?>[^\[\]\n]++|{_INNER})++\]\]"
    r"|\[\[(?>[^\[\]\n]|\[(?!\[)|\](?!\]))++\]\]"
)
"""The name may have brackets in it. Obsidian also takes the third bracket of `[[[a]]]`
for a part of the name: this is a link to `[a`."""
_SIGN: Final = re.compile(rf"\\[!-/:-@\[-`{{-~]|{WIKI_LINK}|``*+|\$\$?|<|\[|\]|#")
"""Matches an escape, a wiki link, or a delimiter of code, formula, HTML, link or tag.
Each branch begins with a literal character, which makes the search three times as fast.
"""
_LINK_OR_TAG: Final = re.compile(r"\[\[|\]\((?!https?:)|#(?<![A-Za-z0-9]#)\S")
"""A passage without it has no tag, and only web links and reference links."""
_WIKI_LINKS: Final = re.compile(WIKI_LINK)
LINK_TARGET: Final = re.compile(
    r"\(\s*+(?:<((?>\\.|[^<>\\\n])*+)>"
    r"|((?>\\.|[^\s()\\]++|\((?>\\.|[^\s()\\]|\((?>\\.|[^\s()\\])*+\))*+\))++))"
    r"(?>\s++(?:\"[^\"]*\"|'[^']*'|\([^()]*\)))?+\s*+\)"
)
"""What follows the text of a Markdown link; a target may hold balanced brackets."""
_LINKED: Final = re.compile(rf"\]{LINK_TARGET.pattern}")
_DEFINED: Final = re.compile(r"\]:[ \t]*+(?:<([^<>\n]*+)>|(\S++))")
"""The target of a reference definition, `[name]: target`."""
_DEFINITION: Final = re.compile(r"\]:[ \t]*<?([^\s<>]+)")
_WIKI_END: Final = re.compile(r"\\?\||#")
"""Ends the name in a link `[[name#part|alias]]`."""
_ESCAPED: Final = re.compile(r"\\([!-/:-@\[-`{-~])")
_SCHEME: Final = re.compile(r"[A-Za-z][A-Za-z0-9+.-]*:|//")
_IMAGE_TEXT: Final = re.compile(r"[^\[\]\n]*(?=\]\()")
_CLOSED: Final = re.compile(r"[^\[\]]*\]")
_INDEX: Final = re.compile(r"\d[\d\s,:]*")
_TAG: Final = re.compile(
    r"#([^\s\x00-\x20!-,.:-@\[-^`{-\x9f\u2000-\u206f\u2e00-\u2e7f]{1,200})"
)
_MARK: Final = re.compile(r"_+(?![A-Za-z0-9_])")
_NUMBER: Final = re.compile(r"[0-9]+")
_STAMP: Final = "\ue001"
_STAMPED: Final = re.compile(rf"{_STAMP}(\d+){_STAMP}")
_BAR: Final = re.compile(r"\\?\|")
_REST: Final = re.compile(r"(?>[^()\n]|\([^()\n]*\))*+\)")
"""The rest of a Markdown link after the target's name."""
_SUFFIX: Final = ".md"
_NEAR: Final = 256
"""Maximum characters of context examined around a tag or link, for linear time."""
_DENDRON_VAULT: Final = re.compile(r"\s*dendron://[^/]*/")
_OUTLINE: Final = re.compile(r"^[ \t]+- ", re.MULTILINE)


class Dialect(Enum):
    """The program by whose rules the links of a note are written."""

    OBSIDIAN = auto()
    LOGSEQ = auto()
    """What is indented is a block, not code. `[words]([[page]])` is a link."""
    DENDRON = auto()
    """A link's display text comes first: `[[text|note]]`."""


class MarkdownLink(msgspec.Struct, frozen=True):
    """The unresolved target of a link: a note or an attachment."""

    target: str
    """A path or name without section and alias, and without the ending `.md`."""
    is_relative: bool
    """Whether it is a path from the linking note's folder: `[text](path.md)`."""
    is_tentative: bool = False
    """Whether it is a link only if there is such a note."""
    otherwise: str = ""
    """The fallback target if nothing is called `target`. A note may look like
    Dendron's, yet have links `[[note|words]]` from another program.
    """


class FoundLinks(msgspec.Struct, frozen=True):
    """The heading, links and tags of one body."""

    heading: str | None
    links: dict[MarkdownLink, int]
    """How often each link occurs in the text."""
    tags: list[str]
    """Without `#`, in the order of their first use."""
    has_title: bool = False
    """Whether the text begins with `heading`, and it alone has the first level."""


_FOUND: Final = ParseCache[FoundLinks](
    40_000, lambda found: 3 + len(found.links) + len(found.tags)
)
"""The cache of `find`; a link takes about 200 bytes in it."""


def find(body: str, dialect: Dialect = Dialect.OBSIDIAN) -> FoundLinks:
    """Return the heading, links and tags in `body`. The result may be shared."""
    if _is_plain(body):
        return FoundLinks(None, {}, [])
    return _FOUND.get(body, dialect, lambda: _parse(body, dialect))


def leading_heading(body: str, dialect: Dialect = Dialect.OBSIDIAN) -> str:
    """Return the heading of level 1 with which a text begins, from its first lines."""
    start = "" if _is_plain(body) else leading_lines(body)
    if not start:
        return ""
    has_code = has_indented_code(body, dialect)
    passages, begins_with_title = _passages(start, has_code=has_code)
    return (passages.heading or "") if begins_with_title else ""


def is_only_top_heading(body: str, dialect: Dialect = Dialect.OBSIDIAN) -> bool:
    """Whether the `leading_heading` is the only level 1 heading; parses if in doubt."""
    return not may_have_top_headings(body) or find(body, dialect).has_title


def _is_plain(body: str) -> bool:
    return not ("#" in body or "[" in body or "\n=" in body or "\n-" in body)


def has_indented_code(body: str, dialect: Dialect) -> bool:
    """Whether indented lines of a text are code, not the blocks of an outline."""
    return dialect is not Dialect.LOGSEQ or _OUTLINE.search(body) is None


def _passages(text: str, *, has_code: bool) -> tuple[Passages, bool]:
    """Return the passages of a text, and whether it begins with a title."""
    if found := scan(text, has_indented_code=has_code):
        return found
    parsed = parse(text, has_indented_code=has_code)
    return parsed.passages, parsed.begins_with_title


def _parse(body: str, dialect: Dialect) -> FoundLinks:
    has_code = has_indented_code(body, dialect)
    passages, begins_with_title = _passages(body, has_code=has_code)
    links: list[MarkdownLink] = []
    tags: dict[str, None] = {}
    for text in passages.texts:
        if "[" not in text and "#" not in text:
            continue
        if not passages.definitions and not _LINK_OR_TAG.search(text):
            continue
        if passages.definitions or _has_signs(text):
            _Search(text, passages.definitions, links, tags, dialect).run()
        elif "[[" in text:
            links += wiki_links(text, dialect)
    has_title = begins_with_title and passages.top_headings == 1
    return FoundLinks(passages.heading, Counter(links), list(tags), has_title)


def wiki_links(
    text: str, dialect: Dialect = Dialect.OBSIDIAN
) -> Iterator[MarkdownLink]:
    """Yield the links `[[…]]` in a text that has no other signs, such as a property."""
    for match in _WIKI_LINKS.finditer(text):
        before = text[match.start() - 1 : match.start()]
        if link := _wiki_link(match[0], before, dialect):
            yield link


def possible_links(target: str, dialect: Dialect) -> list[MarkdownLink]:
    """Parse a target as a wiki link and as a Markdown link, the likelier first."""
    found = [_wiki_link(f"[[{target}]]", "", dialect), _markdown_link(target)]
    is_path = target.partition("#")[0].lower().endswith(_SUFFIX)
    return [*filter(None, found[::-1] if is_path else found)]


def likely_links(text: str, dialect: Dialect) -> set[MarkdownLink]:
    """Return the links of a text, even those in code. It skips the parse of `find`."""
    found = {
        _wiki_link(match[0], text[match.start() - 1 : match.start()], dialect)
        for match in _WIKI_LINKS.finditer(text)
    }
    found.update(_markdown_link(e or other) for e, other in _LINKED.findall(text))
    for target in _DEFINITION.findall(text):
        found.update(possible_links(target, dialect))
    return {*filter(None, found)}


def named_places(
    text: str, dialect: Dialect, *, with_definitions: bool = False
) -> Iterator[tuple[int, int, int, MarkdownLink]]:
    """Yield (start of the path, start of the name, end, link) for each link.

    The name is the last part of the path, without `.md`. Also what only looks like a
    link, as in code, is yielded.
    """
    for match in _WIKI_LINKS.finditer(text):
        link = _wiki_link(match[0], text[match.start() - 1 : match.start()], dialect)
        if link is None:
            continue
        inner, start = match[0][2:-2], match.start() + 2
        if link.otherwise:
            words = MarkdownLink(link.otherwise, is_relative=False)
            yield *_last_part(_WIKI_END.split(inner, 1)[0], start), words
            link = MarkdownLink(link.target, is_relative=False)
        skipped = _dendron_name_at(inner) if dialect is Dialect.DENDRON else 0
        yield *_last_part(_WIKI_END.split(inner[skipped:], 1)[0], start + skipped), link
    definitions = _DEFINED.finditer(text) if with_definitions else ()
    for match in chain(_LINKED.finditer(text), definitions):
        group = 2 if match[1] is None else 1
        link = _markdown_link(match[group])
        if link is not None:
            path = match[group].partition("#")[0]
            yield *_last_part(path, match.start(group)), link


class PlacedLink(msgspec.Struct, frozen=True):
    """A link with its offsets in a text."""

    link: MarkdownLink
    name: tuple[int, int]
    """Where the last part of its path begins and ends, without `.md`."""
    whole: tuple[int, int]
    """With its brackets, and with the `!` of an embed."""
    shown: tuple[int, int] | None
    """Its alias, or the text of a Markdown link; empty for a reference definition."""
    folder: tuple[int, int]
    """The path before the name, with its last slash."""


def link_places(
    text: str,
    is_match: Callable[[MarkdownLink], bool],
    dialect: Dialect,
    *,
    with_definitions: bool = False,
) -> list[PlacedLink]:
    """Return the links that `is_match` accepts, in order; skip look-alikes in code."""
    names: list[tuple[int, int, int, MarkdownLink]] = []
    places = named_places(text, dialect, with_definitions=with_definitions)
    for each in sorted(places, key=lambda each: each[1]):
        if (not names or names[-1][2] <= each[1]) and is_match(each[3]):
            names.append(each)
    if not names:
        return []
    # Give each candidate a unique name, and let the parser find the real links.
    marks = [(s, e, f"{_STAMP}{at}{_STAMP}") for at, (_, s, e, _) in enumerate(names)]
    found = find(replaced(text, marks), dialect).links
    real = {int(at) for e in found for at in _STAMPED.findall(e.target + e.otherwise)}
    return [_place(text, *each) for at, each in enumerate(names) if at in real]


def _place(
    text: str, path: int, start: int, end: int, link: MarkdownLink
) -> PlacedLink:
    shown: tuple[int, int] | None
    before = text[max(0, path - _NEAR) : path].rstrip("< \t")
    if link.is_relative and before.endswith("]:"):
        first, last, shown = path, end, (path, path)
    elif link.is_relative:
        middle = text.rfind("](", 0, start)
        first, rest = max(0, text.rfind("[", 0, middle)), _REST.match(text, end)
        last, shown = rest.end() if rest else end, (first + 1, middle)
    else:
        first, last = text.rfind("[[", 0, start), text.find("]]", end) + 2
        bar = _BAR.search(text, end, last)
        shown = bar and (bar.end(), last - 2)
        if bar := _BAR.search(text, first, start):
            shown = first + 2, bar.start()
    first -= text[first - 1 : first] == "!"
    return PlacedLink(link, (start, end), (first, last), shown, (path, start))


def replaced(text: str, changes: Iterable[tuple[int, int, str]]) -> str:
    """Apply (start, end, new text) replacements to a text; skip overlapping ones."""
    parts, at = list[str](), 0
    for start, end, new in sorted(changes):
        if start >= at:
            parts += text[at:start], new
            at = end
    return "".join(parts) + text[at:]


def _last_part(path: str, start: int) -> tuple[int, int, int]:
    end = len(path.rstrip())
    if path[:end].lower().endswith(_SUFFIX):
        end -= len(_SUFFIX)
    begin = path.rfind("/", 0, end) + 1
    begin += len(path[begin:end]) - len(path[begin:end].lstrip())
    first = min(begin, len(path) - len(path.lstrip()))
    return start + first, start + begin, start + end


def normal_tags(found: Iterable[str]) -> Iterator[str]:
    """Yield tags in normal form: no `#`, in NFC and lower case, not only digits."""
    for tag in found:
        name = normalized("NFC", tag.strip().lstrip("#").strip("/")).lower()
        if name and not _NUMBER.fullmatch(name):
            yield name


class _Search:
    """Scans one passage for links and tags."""

    def __init__(
        self,
        text: str,
        definitions: Mapping[str, str],
        links: list[MarkdownLink],
        tags: dict[str, None],
        dialect: Dialect,
    ) -> None:
        self._text = text
        self._dialect = dialect
        self._definitions = definitions
        self._links = links
        self._tags = tags
        self._brackets: list[int] = []
        """Where the open brackets are."""
        self._fresh = 0
        """Where the last element ended: a tag may begin there, as after a space."""
        self._spans = InlineSpans(text)

    def run(self) -> None:
        """Collect the passage's links and tags."""
        at = 0
        while match := _SIGN.search(self._text, at):
            at = self._read(match[0], match.start(), match.end())

    def _read(self, sign: str, start: int, end: int) -> int:
        """Read the markup at `start`; return the offset at which scanning continues."""
        after: int | None = end
        match sign[0]:
            case "[" if len(sign) > 1:
                before = self._text[start - 1 : start]
                if link := _wiki_link(sign, before, self._dialect):
                    self._links.append(link)
            case "[":
                return self._open(end)
            case "]":
                return self._close(start)
            case "#":
                return self._read_tag(start)
            case "`" | "$" | "<":
                after = self._spans.end_of(sign, start)
            case _:
                pass  # an escaped sign
        if after is None:
            return end
        self._fresh = after
        return after

    def _open(self, end: int) -> int:
        self._brackets.append(end)
        if self._text.startswith("!", end - 2):  # an image's text is no text
            match = _IMAGE_TEXT.match(self._text, end)
            return end if match is None else match.end()
        if self._text.startswith("#", end) and _CLOSED.match(self._text, end):
            self._fresh = end
        return end

    def _close(self, start: int) -> int:
        """Read a closing bracket, and the target behind it."""
        end = start + 1
        if not self._brackets:
            return end
        opened = self._brackets.pop()
        target = LINK_TARGET.match(self._text, end)
        if target is not None:
            self._add(target[2] if target[1] is None else target[1])
            end = target.end()
        elif self._definitions and start - opened < _NEAR:
            name = reference_name(self._text[opened:start])
            self._add(self._definitions.get(name, ""))
        if opened < start:
            self._fresh = end
        return end

    def _add(self, target: str) -> None:
        if self._dialect is Dialect.LOGSEQ and _WIKI_LINKS.fullmatch(target):
            self._links += wiki_links(target)
        elif target and (link := _markdown_link(target)):
            self._links.append(link)

    def _read_tag(self, start: int) -> int:
        match = _TAG.match(self._text, start)
        if match is None or not self._may_begin_tag(start):
            return start + 1
        name, end = match[1], match.end()
        if "_" in name and self._is_emphasized(start) and (mark := _MARK.search(name)):
            name, end = name[: mark.start()], match.start(1) + mark.end()
        if name and not _NUMBER.fullmatch(name):
            self._tags[name] = None
            self._fresh = end
        return end

    def _may_begin_tag(self, start: int) -> bool:
        """Whether a tag may begin here: after a space, an element, or an emphasis."""
        if start == self._fresh or self._text[start - 1].isspace():
            return True
        mark = self._text[start - 1]
        near = self._text[max(0, start - _NEAR) : start]
        if mark not in "*_=~" or "://" in near.split()[-1]:
            return False
        others = near.rstrip(mark) + self._text[start + 1 : start + _NEAR]
        return (mark if mark in "*_" else mark * 2) in others

    def _is_emphasized(self, start: int) -> bool:
        """Whether an emphasis by `_` is open where a tag begins."""
        near = self._text[max(0, start - _NEAR) : start]
        before, mark, inner = near.rpartition("_")
        is_open = not inner[:1].isspace() and not before.rstrip("_")[-1:].isalnum()
        return bool(mark) and is_open


def _has_signs(text: str) -> bool:
    """Whether a text may have tags, Markdown links, code, formulas, HTML or escapes."""
    return (
        "#" in text or "](" in text or "`" in text or "$" in text or "<" in text
    ) or "\\" in text


def _wiki_link(sign: str, before: str, dialect: Dialect) -> MarkdownLink | None:
    inner = sign[2:-2]
    # In `t[[0]]`, a program reads the table `t`.
    if before.isalnum() and _INDEX.fullmatch(inner):
        return None
    name, words = _wiki_name(inner), ""
    if dialect is Dialect.DENDRON and (start := _dendron_name_at(inner)):
        name, words = _wiki_name(inner[start:]), name if "|" in inner else ""
    if not name:
        return None
    return MarkdownLink(
        name, is_relative=False, is_tentative="://" in name, otherwise=words
    )


def _wiki_name(inner: str) -> str:
    # In a table the bar is written as `\|`.
    return _name(inner.partition("|")[0].rstrip("\\").partition("#")[0])


def _dendron_name_at(inner: str) -> int:
    """Return where the name begins in `words|dendron://vault/name`."""
    start = inner.find("|") + 1
    vault = _DENDRON_VAULT.match(inner, start)
    return start if vault is None else vault.end()


def _markdown_link(target: str) -> MarkdownLink | None:
    if _SCHEME.match(target) or "://" in target:
        return None
    path = _ESCAPED.sub(r"\1", target).partition("#")[0]
    name = _name(unquote(path))
    is_folder = path.endswith("/")
    return (
        MarkdownLink(name, is_relative=True, is_tentative=is_folder) if name else None
    )


def _name(path: str) -> str:
    name = normalized("NFC", path.replace("\xa0", " ").strip())
    return name[: -len(_SUFFIX)] if name.lower().endswith(_SUFFIX) else name
