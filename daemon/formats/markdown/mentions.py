"""Finds the lines that address a member: mentions, and replies to comments."""

import re
from collections.abc import Collection, Iterator
from typing import Final

from crdt.graph.mentions import MentionKind
from daemon.formats.markdown.comment_callouts import COMMENT_TYPE, comment_lines

_ITEM: Final = re.compile(r"[\s>]*[-*+]\s+(?:\*\*(?P<name>.+?)\*\*)?")


class MentionFinder:
    """Finds one member's mentions. Another member's name may begin with theirs."""

    def __init__(self, name: str, members: Collection[str]) -> None:
        self.name: Final = name
        self._folded = name.casefold()
        names = map(re.escape, sorted({name, *members}, key=len, reverse=True))
        self._mention = re.compile(
            rf"(?<![\w\\])@({'|'.join(names)})(?!\w)", re.IGNORECASE
        )

    def lines_in(self, text: str) -> dict[str, MentionKind]:
        """Return the lines that mention the member, or follow theirs in a comment."""
        found: dict[str, MentionKind] = {}
        if "@" not in text and "[!" not in text:
            return found
        lines = text.splitlines()
        replies = {
            at for each in comment_lines(lines, ()) for at in self._replies(lines, each)
        }
        for at, line in enumerate(lines):
            if at in replies:
                found[line.strip()] = "reply"
            elif self._folded in map(str.casefold, self._mention.findall(_plain(line))):
                found[line.strip()] = "mention"
        return found

    def _replies(self, lines: list[str], comment: range) -> Iterator[int]:
        """Yield the numbers of a comment's items that follow one by the member."""
        has_spoken = False
        for at in comment[1:]:
            if re.search(COMMENT_TYPE, lines[at]):  # typed without an empty line above
                has_spoken = False
            elif item := _ITEM.match(lines[at]):
                if _plain(item["name"] or "").casefold() == self._folded:
                    has_spoken = True
                elif has_spoken:
                    yield at


def _plain(markdown: str) -> str:
    """Remove backslash escapes, except that of an `@` which is no mention."""
    return re.sub(r"\\([^\w\s@]|_)", r"\1", markdown)
