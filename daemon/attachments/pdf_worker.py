"""The process that extracts the text of one PDF, with PDFium.

Arguments: its limits of CPU seconds, of memory in bytes, and of characters. The PDF
comes on standard input, so it is never on disk unencrypted. Each page goes to standard
output as a line of JSON, so the pages before a failure are kept.
"""

import json
import os
import re
import sys
import threading
import time
from enum import IntEnum
from typing import Final

from fractality_client import platform

_CHECK_SECONDS: Final = 0.02
_LINE_END_HYPHEN: Final = "\ufffe"
"""PDFium puts this where a word was hyphenated."""
_COMBINING: Final = {
    "\N{ACUTE ACCENT}": "\u0301",
    "\N{MODIFIER LETTER CIRCUMFLEX ACCENT}": "\u0302",
    "\N{SMALL TILDE}": "\u0303",
    "\N{DIAERESIS}": "\u0308",
}
_LOOSE_ACCENT: Final = re.compile(f"([{''.join(_COMBINING)}])([aeiounAEIOUN\u0131])")
"""TeX's default fonts print an accent as a character of its own, before the letter."""
_LOOSE_CEDILLA: Final = re.compile("\N{CEDILLA}c|c\N{CEDILLA}")


class PdfExit(IntEnum):
    """The exit statuses that say something about the file."""

    DONE = 0
    DAMAGED = 10
    ENCRYPTED = 11
    OVER_LIMIT = 12


def main() -> PdfExit:
    """Print the pages."""
    seconds, memory, characters = map(float, sys.argv[1:])
    platform.lower_priority()
    platform.forbid_core_files()
    threading.Thread(target=_enforce, args=(seconds, memory), daemon=True).start()
    import pypdfium2  # the daemon imports this module for `PdfExit`

    try:
        document = pypdfium2.PdfDocument(sys.stdin.buffer.read())
    except pypdfium2.PdfiumError as error:
        locked = pypdfium2.raw.FPDF_ERR_PASSWORD, pypdfium2.raw.FPDF_ERR_SECURITY
        return PdfExit.ENCRYPTED if error.err_code in locked else PdfExit.DAMAGED
    status = PdfExit.DONE
    for number in range(len(document)):
        try:
            page = document[number]
            text = whole_words(page.get_textpage().get_text_range())
            page.close()
        except pypdfium2.PdfiumError:
            text, status = "", PdfExit.DAMAGED
        sys.stdout.buffer.write(json.dumps(text[: int(characters)]).encode() + b"\n")
        sys.stdout.buffer.flush()
        characters -= len(text)
        if characters < 0:
            return PdfExit.OVER_LIMIT
    return status


def whole_words(text: str) -> str:
    """Join the words that hyphenation or loose accents have split."""
    text = _LOOSE_CEDILLA.sub("ç", text.replace(_LINE_END_HYPHEN, ""))
    return _LOOSE_ACCENT.sub(lambda each: each[2] + _COMBINING[each[1]], text)


def _enforce(seconds: float, memory: float) -> None:
    """Unlike setrlimit, this works on all systems. PDFium runs without the GIL."""
    while time.process_time() < seconds and platform.used_memory() < memory:
        time.sleep(_CHECK_SECONDS)
    os._exit(PdfExit.OVER_LIMIT)


if __name__ == "__main__":
    sys.exit(main())
