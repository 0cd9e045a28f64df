"""Encodes parsed notes as JSON lines, and decodes them.

The command line can thus parse a folder while the daemon writes. Each line has the kind
of a part, and the part.
"""

from collections.abc import Iterable, Iterator
from itertools import groupby
from typing import Any, Final, get_args

import msgspec

from crdt.errors import InvalidError
from crdt.graph.commands import ImportEdge, PutEdge
from daemon.formats.chunks import numbered_lines
from daemon.formats.records import Imported
from daemon.notes.imports.parts import ItemLinks, Part, parts
from fractality_client.messages import Message, message_enc_hook

MAX_LINE_BYTES: Final = 32 * 1024 * 1024
_KINDS: Final[tuple[type[Any], ...]] = get_args(Part.__value__)
_DECODERS: Final = {each.__name__: msgspec.json.Decoder(each) for each in _KINDS}
_LINE: Final = msgspec.json.Decoder(tuple[str, msgspec.Raw])
_encode: Final = msgspec.json.Encoder(enc_hook=message_enc_hook).encode


def write(imported: Iterable[Imported]) -> Iterator[bytes]:
    """Yield a line for each item, and one for its links."""
    for source, group in groupby(parts(imported), _start):
        if source is None:
            yield from map(line_of, group)
            continue
        links: list[tuple[str, str, float]] = []
        others: list[PutEdge | ImportEdge] = []
        for edge in group:
            if isinstance(edge, PutEdge) and not edge.metadata:
                links.append((edge.type, edge.target, edge.weight))
            elif isinstance(edge, PutEdge | ImportEdge):
                others.append(edge)
        yield line_of(ItemLinks(source, links, others))


def line_of(part: Part) -> bytes:
    return _encode((type(part).__name__, part)) + b"\n"


def read(chunks: Iterable[bytes]) -> Iterator[Part]:
    """Decode JSON lines into parts; raise `InvalidError` at the first invalid line."""
    for number, line in numbered_lines(chunks, MAX_LINE_BYTES):
        try:
            kind, record = _LINE.decode(line or b"")
            found: Part = _DECODERS[kind].decode(record)
        except msgspec.MsgspecError, KeyError, UnicodeError, RecursionError:
            raise InvalidError(
                "body",
                Message(
                    "import.invalid_note_line",
                    "line {line} is not part of a note",
                    line=number,
                ),
            ) from None
        yield found


def _start(part: Part) -> str | None:
    """Return the source key of an edge, None for other parts."""
    return part.source if isinstance(part, PutEdge | ImportEdge) else None
