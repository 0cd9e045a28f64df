"""Splits Markdown into the lines, blocks, sections and tasks that operators search.

One pass over the lines does it: a search may read thousands of notes, for which a
parser of CommonMark is too slow.
"""

import re
from collections.abc import Iterator
from typing import Final, Literal, cast

_LINE: Final = re.compile(
    r"""(?P<quote>(?>[ \t]*+>)*+)[ \t]*+
    (?P<item>(?>(?:[-*+]|[0-9]{1,9}[.)])(?:[ \t]++|$))++
        (?:\[(?P<status>[^\]])\](?:[ \t]++|$))?)?
    (?:(?P<fence>`{3,}+(?!.*`)|~{3,}+)|(?P<heading>\#{1,6}(?:[ \t]|$)))?""",
    re.VERBOSE,
)
_RULE: Final = re.compile(r" {0,3}(?:(?P<underline>=++|--++)|\*{3,}+|_{3,}+)[ \t]*+")
_BOX: Final = re.compile(r"\[[^\]]\](?!\S)")
type _Kind = Literal["text", "item", "code", "heading", "task-todo", "task-done"]


def passages_of(kind: str, text: str) -> Iterator[str]:
    """Yield the passages of a `PassageKind`. A task comes without its checkbox."""
    if kind == "line":
        yield from text.split("\n")
    elif kind == "section":
        yield from _sections(text)
    elif kind == "block":
        yield from ("\n".join(lines) for _, _, lines in blocks_of(text))
    else:
        yield from (task for _, task in tasks_of(kind, text))


def tasks_of(kind: str, text: str) -> Iterator[tuple[int, str]]:
    """Yield (line from 1, text) for `task`, `task-todo` or `task-done`."""
    for line, found, lines in blocks_of(text) if _BOX.search(text) else ():
        if found.startswith(kind):
            yield line, task_text(lines)


def task_text(lines: list[str]) -> str:
    """Return the block of a task without its list marker and checkbox."""
    return "\n".join([lines[0].partition("]")[2].lstrip(), *lines[1:]])


def _sections(text: str) -> Iterator[str]:
    section: list[str] = []
    for _, kind, lines in blocks_of(text):
        if kind == "heading" and section:
            yield "\n".join(section)
            section = []
        section += lines
    yield "\n".join(section)


def blocks_of(text: str) -> Iterator[tuple[int, _Kind, list[str]]]:
    """Yield paragraphs, headings, code, and list items without their children.

    Each comes with the number of its first line.
    """
    kind: _Kind = "text"
    lines: list[str] = []
    first, fence, was_quoted = 0, "", False
    for number, line in enumerate(text.replace("\r\n", "\n").split("\n"), 1):
        start = cast("re.Match[str]", _LINE.match(line))  # all of it is optional
        if fence and (start["quote"] or not was_quoted):
            lines.append(line)
            rest = line[start.end("quote") :].strip()
            if rest.startswith(fence) and not rest.strip(fence[0]):
                yield first, kind, lines
                fence, lines = "", []
            continue
        rule, is_quoted = _RULE.fullmatch(line), bool(start["quote"])
        if rule and rule["underline"] and lines and kind == "text" and not was_quoted:
            kind = "heading"
        is_gap = rule is not None or not line[start.end("quote") :].strip()
        begun = _kind(start)
        ends = is_gap or begun != "text" or kind in {"heading", "code"}
        if lines and (ends or is_quoted > was_quoted):
            yield first, kind, lines
            lines = []
        fence = start["fence"] or ""
        if not is_gap:
            if not lines:
                first, kind, was_quoted = number, begun, is_quoted
            lines.append(line)
    if lines:
        yield first, kind, lines


def _kind(start: re.Match[str]) -> _Kind:
    if start["fence"]:
        return "code"
    if start["status"]:  # in Obsidian, any character completes a task
        return "task-todo" if start["status"] == " " else "task-done"
    if start["item"]:
        return "item"
    return "heading" if start["heading"] and not start["quote"] else "text"
