"""Joins the lines of paragraphs that a side has wrapped anew, and wraps them again.

Rules of this file:
1. Many people write one thought on each line. So lines are joined only if a side has
   moved words between them, and they look filled.
2. A joined line that a version has gets that version's bytes back.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import Final, NamedTuple

from crdt.merging.blocks import BlockKind, markdown_blocks
from crdt.yjs.text_difference import lines_of

_LEAST_WIDTH: Final = 30
_FULL_SHARE: Final = 0.8
"""A line is full if the next word would take it beyond this share of the longest."""
_MOST_OWNERS: Final = 6
"""Three words that more paragraphs have do not show which ones belong together."""
_QUOTES: Final = re.compile(r"(?:[ \t]*+> ?)*+")
_START: Final = re.compile(
    rf"({_QUOTES.pattern})([ \t]*+(?:(?:[-*+]|\d{{1,9}}[.)])[ \t]++)?)"
)
_NO_PROSE: Final = re.compile(
    r"#{1,6}(?:\s|$)|[-=*_ ]++$|```|~~~|\$\$|%%|\||<[!/a-zA-Z]"
    r"|\[!|[\w.-]++::|\^[\w-]++$|$"
)
_BLOCK_START: Final = re.compile(r"(?:[-*+]|\d{1,9}[.)])(?:\s|$)|>|\[[^\]]++\]:")
_HARD_BREAK: Final = re.compile(r"(?:  |\\|<br ?/?>)\r?\n")
_SENTENCE_END: Final = re.compile(r"[.!?:][\"')*_\u201d]*+\s*+$")
_UNBROKEN: Final = re.compile(r"(?:\[\[.*?\]\]|`[^`]++`|\$\S[^$]*+\$|[^ ])++ *+")

type _Pair = tuple[str, str]


class _Paragraph(NamedTuple):
    """Adjacent lines of prose, which may begin a list item or be quoted."""

    version: int
    first: int
    lines: tuple[str, ...]

    @property
    def width(self) -> int:
        return max(len(each.rstrip()) for each in self.lines)

    def words(self) -> list[list[str]]:
        return [_prose(each).split() for each in self.lines]

    def breaks(self) -> list[_Pair]:
        """Return the two words around each line break."""
        return [(above[-1], below[0]) for above, below in pairwise(self.words())]

    def spaces(self) -> set[_Pair]:
        return {pair for line in self.words() for pair in pairwise(line)}

    def full_lines(self) -> list[bool]:
        """Whether each line but the last had no room for the next word."""
        least = max(_LEAST_WIDTH, _FULL_SHARE * self.width)
        return [
            len(f"{line.rstrip()} {following}") > least
            for line, (_, following) in zip(self.lines, self.breaks(), strict=False)
        ]


class Wrapping:
    """Three versions of a text whose rewrapped paragraphs are one line each."""

    def __init__(self, bodies: Sequence[str]) -> None:
        """`bodies` are the base and both sides, with their last lines terminated."""
        lines = [lines_of(each) for each in bodies]
        self._written: list[dict[str, tuple[str, ...]]] = [{} for _ in bodies]
        """For each version, its own lines for each joined line."""
        self._groups: dict[tuple[str, ...], list[_Paragraph]] = {}
        """The versions of each paragraph, by every three words in a row of theirs."""
        for group in filter(_is_rewrapped, _groups(bodies)):
            spaces = set[_Pair]().union(*(each.spaces() for each in group))
            for part in (part for each in group for part in _parts(each, spaces)):
                joined, end = _joined(part.lines), part.first + len(part.lines)
                blank = [""] * (len(part.lines) - 1)
                lines[part.version][part.first : end] = [joined, *blank]
                self._written[part.version][joined] = part.lines
                self._groups |= dict.fromkeys(_triples([joined]), group)
        self.texts: Final = ["".join(each) for each in lines]
        self._lines = [{*each} for each in lines] if self._groups else []

    def restored(self, line: str, side: int | None = None) -> str:
        """Return a merged line with its breaks, if possible with those of a `side`."""
        if not self._groups:
            return line
        base, *sides = (
            own.get(line, (line,)) if line in present else None
            for own, present in zip(self._written, self._lines, strict=True)
        )
        changed = (each for each in sides if each != base)
        preferred = () if side is None else (sides[side],)
        if found := next(filter(None, (*preferred, *changed, base)), None):
            return "".join(found)
        group = next(filter(None, map(self._groups.get, _triples([line]))), None)
        return line if group is None else "".join(_wrapped(line, group))


def _prose(line: str) -> str:
    """Return a line without its quote marks, indentation and list marker."""
    start = _START.match(line)
    return line[start.end() if start else 0 :]


def _quotes(line: str) -> str:
    found = _QUOTES.match(line)
    return found[0] if found else ""


def _paragraphs(version: int, body: str) -> Iterator[_Paragraph]:
    lines, run, at = lines_of(body), list[str](), 0
    for block in markdown_blocks(body):
        end = at
        while lines[at].isspace():
            at += 1
        line, quotes = block.text, _quotes(block.text)
        is_code = not (run and at == end) and block.kind is BlockKind.TEXT
        is_code &= line.startswith(("\t", "    ")) and not any(
            each.kind is BlockKind.ITEM for each in block.ancestors()
        )
        is_prose = block.kind not in (BlockKind.FENCE, BlockKind.TABLE) and not (
            is_code or block.is_in_comment or _NO_PROSE.match(_prose(line).rstrip())
        )
        if run and not (
            is_prose
            and at == end
            and quotes.count(">") == _quotes(run[-1]).count(">")
            and not _BLOCK_START.match(line[len(quotes) :].lstrip())
            and not _HARD_BREAK.search(run[-1])
        ):
            yield _Paragraph(version, end - len(run), tuple(run))
            run = []
        run += [line] * is_prose
        at += line.count("\n")
    if run:
        yield _Paragraph(version, at - len(run), tuple(run))


def _triples(lines: Sequence[str]) -> Iterator[tuple[str, ...]]:
    words = [word for line in lines for word in _prose(line).split()]
    return zip(words, words[1:], words[2:], strict=False)


def _groups(bodies: Sequence[str]) -> list[list[_Paragraph]]:
    """Group the changed paragraphs of all versions that have words in common."""
    versions = [[*_paragraphs(*each)] for each in enumerate(bodies)]
    same = set.intersection(*({each.lines for each in own} for own in versions))
    changed = [each for own in versions for each in own if each.lines not in same]
    if all(len(each.lines) == 1 for each in changed):
        return []
    owners = defaultdict[tuple[str, ...], dict[int, None]](dict)
    for at, each in enumerate(changed):
        for triple in _triples(each.lines):
            owners[triple][at] = None
    groups = {at: [at] for at in range(len(changed))}
    for first, *others in owners.values():
        for other in others if len(others) < _MOST_OWNERS else ():
            if groups[first] is not groups[other]:
                small, large = sorted((groups[first], groups[other]), key=len)
                large += small
                groups |= dict.fromkeys(small, large)
    distinct = {min(each): sorted(each) for at, each in groups.items() if at == each[0]}
    return [[changed[at] for at in each] for _, each in sorted(distinct.items())]


def _is_rewrapped(group: Sequence[_Paragraph]) -> bool:
    """Whether a line break of one version is a space in another, in filled lines."""
    breaks, spaces = ([set[_Pair]() for _ in range(3)] for _ in range(2))
    for each in group:
        breaks[each.version].update(each.breaks())
        spaces[each.version].update(each.spaces())
    has_moved = any(
        (breaks[one] - breaks[two]) & (spaces[two] - spaces[one])
        for one in range(3)
        for two in range(3)
    )
    return has_moved and any(map(_is_filled, group))


def _is_filled(paragraph: _Paragraph) -> bool:
    """Whether a paragraph is hard-wrapped: most mid-sentence breaks end a full line."""
    lines = zip(paragraph.lines, paragraph.full_lines(), strict=False)
    full = [is_full for line, is_full in lines if not _SENTENCE_END.search(line)]
    return bool(full) and 3 * sum(full) >= 2 * len(full)


def _parts(paragraph: _Paragraph, spaces: set[_Pair]) -> Iterator[_Paragraph]:
    """Split a paragraph at its deliberate breaks: after a sentence that leaves room,
    unless another version has a space there.
    """
    version, first, lines = paragraph
    ends = [
        at + 1
        for at, (pair, is_full) in enumerate(
            zip(paragraph.breaks(), paragraph.full_lines(), strict=True)
        )
        if not is_full and pair not in spaces and _SENTENCE_END.search(lines[at])
    ]
    for start, end in pairwise((0, *ends, len(lines))):
        yield _Paragraph(version, first + start, lines[start:end])


def _joined(lines: Sequence[str]) -> str:
    *above, last = lines[0], *map(_prose, lines[1:])
    return " ".join((*map(str.rstrip, above), last))


def _wrapped(line: str, group: Sequence[_Paragraph]) -> Iterator[str]:
    """Wrap a line like the sides of its paragraph. Lines that they have stay."""
    sides = [each for each in group if each.version] or group
    filled = [each for each in sides if len(each.lines) > 1]  # one line has no width
    width = max(each.width for each in filled or sides)
    kept = {text.rstrip(): text for each in sides for text in each.lines[:-1]}
    prose, end = _prose(line).rstrip("\r\n"), line[len(line.rstrip("\r\n")) :]
    start = line[: len(line) - len(prose) - len(end)]
    hanging = _quotes(start) + re.sub(r"\S", " ", start[len(_quotes(start)) :])
    below = (each.lines[1] for each in sides if len(each.lines) > 1)
    indent = next((each[: len(each) - len(_prose(each))] for each in below), hanging)
    indent = indent if indent.count(">") == start.count(">") else hanging
    text = start
    for word in _UNBROKEN.findall(prose):
        is_due = text.rstrip() in kept or len(text + word.rstrip()) > width
        would_be_markup = _BLOCK_START.match(word) or _NO_PROSE.match(word.rstrip())
        if is_due and text != start and not (would_be_markup or text.endswith("\\ ")):
            yield kept.get(text.rstrip(), text.rstrip() + end)
            text = indent
        text += word
    yield text + end
