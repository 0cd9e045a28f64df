"""Finds the lines that address a member: mentions, and replies to comments."""

import re
from collections.abc import Collection
from typing import Final, Literal

type MentionKind = Literal["mention", "reply"]

_COMMENT: Final = re.compile(r"[\s>]*>\s*\[!comment\]", re.IGNORECASE)
_QUOTED: Final = re.compile(r"\s*>")
_ITEM: Final = re.compile(r"[\s>]*[-*+]\s+(?:\*\*(?P<name>.+?)\*\*)?")


class Addressee:
    """One member, whose name can be the beginning of another member's."""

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
        is_comment = has_spoken = False
        for line in text.splitlines():
            if _COMMENT.match(line):
                is_comment, has_spoken = True, False
            elif not _QUOTED.match(line):
                is_comment = False
            elif is_comment and (item := _ITEM.match(line)):
                if _plain(item["name"] or "").casefold() == self._folded:
                    has_spoken = True
                elif has_spoken:
                    found[line.strip()] = "reply"
            if self._folded in map(str.casefold, self._mention.findall(_plain(line))):
                found.setdefault(line.strip(), "mention")
        return found


def _plain(markdown: str) -> str:
    """Remove backslash escapes, except that of an `@` which is no mention."""
    return re.sub(r"\\([^\w\s@]|_)", r"\1", markdown)
