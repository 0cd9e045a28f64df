"""Parses XML chunk by chunk, with limits against malicious documents.

Rule: a document type (DOCTYPE) is refused, so there are no entities and no external
files. The depth and the length of one tag have limits.
"""

from abc import ABC, abstractmethod
from typing import Final
from xml.parsers.expat import ErrorString, ExpatError, ParserCreate

from crdt.errors import InvalidError
from fractality_client.messages import Message

MAX_TAG_BYTES: Final = 1024 * 1024


class XmlParser(ABC):
    """The parser of one document; `encoding` replaces the one that it declares."""

    def __init__(
        self, encoding: str | None, max_depth: int, namespace_separator: str | None
    ) -> None:
        self._expat = ParserCreate(encoding, namespace_separator)
        self._expat.buffer_text = True
        self._expat.StartDoctypeDeclHandler = self._refuse_document_type
        self._expat.StartElementHandler = self._enter
        self._expat.EndElementHandler = self._leave
        self._expat.CharacterDataHandler = self._characters
        self._fed_bytes = 0
        self._depth = 0
        self._max_depth = max_depth

    def parse(self, chunk: bytes) -> None:
        """Parse the next chunk, or raise `InvalidError`, whose field names the line."""
        self._parse(chunk, is_final=False)
        self._fed_bytes += len(chunk)
        if self._fed_bytes - max(self._expat.CurrentByteIndex, 0) > MAX_TAG_BYTES:
            raise self._fault(
                Message(
                    "xml.tag_too_long",
                    "one tag is longer than {limit} bytes",
                    limit=MAX_TAG_BYTES,
                )
            )

    def close(self) -> None:
        """Raise `InvalidError` unless the document is complete."""
        self._parse(b"", is_final=True)

    @abstractmethod
    def _start(self, name: str, attributes: dict[str, str]) -> None:
        """Handle a start tag; `_depth` is 1 for the root element."""

    @abstractmethod
    def _end(self, name: str) -> None:
        """Handle an end tag; `_depth` is the parent element's."""

    @abstractmethod
    def _characters(self, text: str) -> None:
        """Handle character data."""

    def _enter(self, tag: str, attributes: dict[str, str]) -> None:
        self._depth += 1
        if self._depth > self._max_depth:
            raise self._fault(
                Message(
                    "xml.nested_too_deeply",
                    "elements are nested deeper than {limit}",
                    limit=self._max_depth,
                )
            )
        self._start(tag.rpartition("}")[2], attributes)

    def _leave(self, tag: str) -> None:
        self._depth -= 1
        self._end(tag.rpartition("}")[2])

    def _parse(self, chunk: bytes, *, is_final: bool) -> None:
        try:
            self._expat.Parse(chunk, is_final)
        except ExpatError as error:
            detail = Message(
                "xml.malformed",
                "this is not well-formed XML ({reason})",
                reason=ErrorString(error.code),
            )
            raise InvalidError(f"line {error.lineno}", detail) from None

    def _place(self) -> str:
        return f"line {self._expat.CurrentLineNumber}"

    def _fault(self, detail: str) -> InvalidError:
        return InvalidError(self._place(), detail)

    def _refuse_document_type(self, *_: object) -> None:
        raise self._fault(
            Message(
                "xml.doctype", "a document type (DOCTYPE) is not accepted; remove it"
            )
        )
