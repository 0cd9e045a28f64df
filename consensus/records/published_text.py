"""Checks whether a text may be published, with the same result on every device.

Specification: docs/protocol/consensus.md.

Rule: two versions of Unicode disagree about NFC only for characters that one of them
does not know. So characters newer than Unicode 14 are refused: otherwise a record could
be valid on one device and not on another.
Rule: direction controls are valid in a record, because signed records have them.
They are refused only where a person publishes, and escaped wherever a text is shown.
"""

import re
import unicodedata
from bisect import bisect_right
from typing import Final

from consensus.errors import ContributionFault, InvalidRecordError
from consensus.records.unicode_14 import UNASSIGNED
from crdt.errors import InvalidError
from fractality_client.messages import Message

MAX_TEXT_BYTES: Final = 280
_FIRST_UNKNOWN: Final = 0x378
"""The lowest code point that Unicode 14 leaves unassigned."""
_DIRECTION_CONTROLS: Final = re.compile("[\u202a-\u202e\u2066-\u2069]")
"""Embeddings, overrides and isolates: they reorder the text that follows. The marks
(LRM, RLM, ALM) and joiners, which right-to-left scripts need, are not among them."""


def check_text(text: str, most_bytes: int = MAX_TEXT_BYTES) -> None:
    """Raise `InvalidRecordError` unless `text` may be published as it is."""
    if not 1 <= len(text.encode()) <= most_bytes:
        detail = f"A record's text has not 1 to {most_bytes} bytes"
        raise InvalidRecordError(ContributionFault.TEXT, detail)
    if any(_is_control(character) for character in text):
        detail = "A record's text has control characters"
        raise InvalidRecordError(ContributionFault.TEXT, detail)
    if not all(is_known(character) for character in text):
        detail = "A record's text has characters that Unicode 14 does not know"
        raise InvalidRecordError(ContributionFault.TEXT, detail)
    if not unicodedata.is_normalized("NFC", text):
        detail = "A record's text is not in Unicode NFC"
        raise InvalidRecordError(ContributionFault.TEXT, detail)


def fitting_characters(text: str, most_bytes: int = MAX_TEXT_BYTES) -> int:
    """Return how many of a text's first characters are within a limit of bytes."""
    return len(text.encode()[:most_bytes].decode(errors="ignore"))


def refuse_direction_controls(text: str, field: str) -> None:
    """Raise `InvalidError` naming `field` if a text has a Unicode direction control."""
    if found := _DIRECTION_CONTROLS.search(text):
        detail = Message(
            "circle.direction_control",
            "character {position} is an invisible direction control ({code}), which"
            " can make people read something other than what was written: remove it,"
            " or type the text again",
            position=found.start() + 1,
            code=f"U+{ord(found[0]):04X}",
        )
        raise InvalidError(field, detail)


def shown_text(text: str) -> str:
    r"""Return a published text or name with direction controls escaped, as `\u202e`.

    The command line and the web app write them in the same way.
    """
    return _DIRECTION_CONTROLS.sub(lambda found: f"\\u{ord(found[0]):04x}", text)


def is_known(character: str) -> bool:
    """Whether Unicode 14 assigns a character."""
    code = ord(character)
    # The bounds are the first unassigned code, the next assigned one, and so on.
    return code < _FIRST_UNKNOWN or bisect_right(UNASSIGNED, code) % 2 == 0


def _is_control(character: str) -> bool:
    return character < " " or "\x7f" <= character <= "\x9f"
