"""Extracts the text of a PDF, a canvas or a plain-text file."""

import asyncio
import json
import subprocess
import sys
from collections.abc import Iterable
from contextlib import suppress
from typing import Final, Literal

import msgspec

from crdt.errors import InvalidError
from crdt.read_model.text_search.plain_text import plain_text
from daemon.attachments.pdf_worker import PdfExit

type TextFormat = Literal["pdf", "canvas", "text"]
type Problem = Literal["damaged", "encrypted", "no text layer", "too large"]
_WORKER: Final = (sys.executable, "-P", "-m", "daemon.attachments.pdf_worker")
_TEXT_SUFFIXES: Final = (
    ".adoc",
    ".csv",
    ".markdown",
    ".md",
    ".org",
    ".rst",
    ".tex",
    ".tsv",
    ".txt",
)
_PROBLEMS: Final[dict[int, Problem | None]] = {
    PdfExit.DONE: None,
    PdfExit.DAMAGED: "damaged",
    PdfExit.ENCRYPTED: "encrypted",
    PdfExit.OVER_LIMIT: "too large",
}


class Limits(msgspec.Struct, frozen=True):
    """The resource limits for extracting the text of one file."""

    pdf_bytes: int = 200_000_000
    text_bytes: int = 16_000_000
    characters: int = 2_000_000
    memory_bytes: int = 1_000_000_000
    cpu_seconds: float = 60
    seconds: float = 600


class Extracted(msgspec.Struct, frozen=True):
    """A file's text as (page, text) pairs, and the reason if it is incomplete."""

    pages: list[tuple[int | None, str]]
    problem: Problem | None = None


class _CanvasItem(msgspec.Struct, frozen=True):
    text: str | None = None
    label: str | None = None


class _Canvas(msgspec.Struct, frozen=True):
    nodes: list[_CanvasItem] = []
    edges: list[_CanvasItem] = []


def kind_of(name: str, media_type: object) -> TextFormat | None:
    """Return the format for extracting a file's text, None if it is not searchable."""
    name = name.lower()
    if name.endswith(".pdf") or media_type == "application/pdf":
        return "pdf"
    if name.endswith(".canvas"):
        return "canvas"
    return (
        "text" if name.endswith(_TEXT_SUFFIXES) or media_type == "text/plain" else None
    )


async def extract(
    kind: TextFormat, size: int, content: Iterable[bytes], limits: Limits
) -> Extracted:
    """Return the text of a file; `content` is read in a thread.

    Raises what `content` raises, or `OSError` if the process was killed or crashed.
    """
    if size > (limits.pdf_bytes if kind == "pdf" else limits.text_bytes):
        return Extracted([], "too large")
    if kind != "pdf":
        return await asyncio.to_thread(_from_text, kind, content, limits)
    arguments = limits.cpu_seconds, limits.memory_bytes, limits.characters
    process = subprocess.Popen(  # noqa: ASYNC220, S603  # ours; it does not wait
        [*_WORKER, *map(str, arguments)],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL,
    )
    try:
        async with asyncio.timeout(limits.seconds):
            return await asyncio.to_thread(_from_pdf, process, content)
    finally:
        process.kill()


def _from_pdf(process: subprocess.Popen[bytes], content: Iterable[bytes]) -> Extracted:
    with process:
        with suppress(BrokenPipeError):  # its exit status says why
            if process.stdin is not None:
                process.stdin.writelines(content)
        output, _ = process.communicate()
    if process.returncode not in _PROBLEMS:
        raise ChildProcessError
    texts = [json.loads(line) for line in output.split(b"\n")[:-1]]
    problem = _PROBLEMS[process.returncode]
    if problem is None and not any(text.strip() for text in texts):
        problem = "no text layer"
    return Extracted([*enumerate(texts, 1)], problem)


def _from_text(kind: TextFormat, content: Iterable[bytes], limits: Limits) -> Extracted:
    from daemon.formats.foreign.whole_file import ReadOptions, whole  # slow to load

    try:
        text = whole(content, ReadOptions()).decode()
        if kind == "canvas" and text.strip():
            canvas = msgspec.json.decode(text, type=_Canvas)
            items = canvas.nodes + canvas.edges
            text = "\n".join(
                plain_text(each.text or each.label or "") for each in items
            )
    except InvalidError, msgspec.DecodeError, RecursionError:
        return Extracted([], "damaged")
    is_cut = len(text) > limits.characters
    return Extracted(
        [(None, text[: limits.characters])], "too large" if is_cut else None
    )
