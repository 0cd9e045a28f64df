"""The process that extracts the text of one PDF, with PDFium.

Arguments: its limits of CPU seconds, of memory in bytes, and of characters. The PDF
comes on standard input, so it is never on disk unencrypted. Each page goes to standard
output as a line of JSON, so the pages before a failure are kept.
"""

import json
import os
import sys
import threading
import time
from contextlib import suppress
from enum import IntEnum
from typing import Final

from fractality_client import platform

_CHECK_SECONDS: Final = 0.02


class PdfExit(IntEnum):
    """The exit statuses by which the PDF text extractor reports its result."""

    DONE = 0
    DAMAGED = 10
    ENCRYPTED = 11
    OVER_LIMIT = 12


def main() -> PdfExit:
    """Read a PDF from standard input, and print each page's text as a line of JSON."""
    seconds, memory, characters = map(float, sys.argv[1:])
    platform.lower_priority()
    platform.forbid_core_files()
    threading.Thread(target=_enforce, args=(seconds, memory), daemon=True).start()
    # The daemon imports this module for `PdfExit`, and must not load PDFium.
    import pypdfium2

    from daemon.attachments.pdf_pages import page_text

    try:
        document = pypdfium2.PdfDocument(sys.stdin.buffer.read())
    except pypdfium2.PdfiumError as error:
        locked = pypdfium2.raw.FPDF_ERR_PASSWORD, pypdfium2.raw.FPDF_ERR_SECURITY
        return PdfExit.ENCRYPTED if error.err_code in locked else PdfExit.DAMAGED
    status = PdfExit.DONE
    with suppress(pypdfium2.PdfiumError):  # the pages can still be read
        document.init_forms()
    for number in range(len(document)):
        try:
            page = document[number]
            text = page_text(page)
            page.close()
        except pypdfium2.PdfiumError:
            text, status = "", PdfExit.DAMAGED
        sys.stdout.buffer.write(json.dumps(text[: int(characters)]).encode() + b"\n")
        sys.stdout.buffer.flush()
        characters -= len(text)
        if characters < 0:
            return PdfExit.OVER_LIMIT
    return status


def _enforce(seconds: float, memory: float) -> None:
    """Exit the process once it exceeds its CPU or memory limit. Unlike setrlimit,
    polling works on all systems; PDFium runs without the GIL.
    """
    while time.process_time() < seconds and platform.used_memory() < memory:
        time.sleep(_CHECK_SECONDS)
    os._exit(PdfExit.OVER_LIMIT)


if __name__ == "__main__":
    sys.exit(main())
