"""Adds the text of attachments to the full-text index, one file at a time.

There is no queue to keep: a file waits if it is here and its row in `file_text` is
missing or outdated.
"""

import asyncio
import logging
from typing import Final

from crdt.errors import DamagedError, NotFoundError
from crdt.read_model.graph_reader import GraphReader
from crdt.read_model.text_search.file_texts import TextChunk, chunks_of, write_file_text
from crdt.read_model.text_search.text_index import index_again
from crdt.store.database import Connection
from daemon.attachments.attachments import Attachments
from daemon.attachments.described import hash_of
from daemon.attachments.text_extraction import Limits, TextFormat, extract, kind_of
from daemon.core.faults import logged
from daemon.core.writer.owner import Owner

logger = logging.getLogger(__name__)

_GATHER_SECONDS: Final = 1.0
_RETRY_SECONDS: Final = 60.0


class TextIndexer:
    """Keeps the full-text index of one space's attachments up to date."""

    def __init__(self, owner: Owner, files: Attachments, reader: GraphReader) -> None:
        """`reader` is the graph reader of the `LocalFiles` thread."""
        self._owner = owner
        self._files = files
        self._reader = reader
        self._crashed: set[str] = set()
        """Files whose extraction crashed. They are retried at the next start, since the
        file may not be the cause.
        """

    async def run(self) -> None:
        """Index files as they arrive, until it is cancelled."""
        while True:
            await self._files.has_changes.wait()
            await asyncio.sleep(_GATHER_SECONDS)
            self._files.has_changes.clear()
            try:
                await self._index_unread()
            except Exception as error:  # noqa: BLE001  # it is tried again
                logger.warning("could not index attachments: %s", logged(error))
                await asyncio.sleep(_RETRY_SECONDS)
                self._files.has_changes.set()

    async def _index_unread(self) -> None:
        unread = await self._files.local_files.run(
            lambda _: self._reader.unread_files()
        )
        for number, name, file_hash, media_type in unread:
            kind = kind_of(name, media_type)
            if kind and isinstance(file_hash, str) and file_hash not in self._crashed:
                await self._index(number, file_hash, kind)

    async def _index(self, number: int, file_hash: str, kind: TextFormat) -> None:
        try:
            file = hash_of(file_hash)
            if (size := self._files.held_size(file)) is None:
                return
            content = self._files.local_files.store.read(file)
            extracted = await extract(kind, size, content, Limits())
        except NotFoundError, DamagedError:
            return  # it is read when it is here again
        except Exception as error:  # noqa: BLE001  # one file must not stop the others
            logger.warning("could not extract an attachment's text: %s", logged(error))
            self._crashed.add(file_hash)
            return
        chunks: list[TextChunk] = await asyncio.to_thread(
            list, chunks_of(extracted.pages)
        )

        def write(store: Connection) -> list[str]:
            is_current = write_file_text(
                store, number, file_hash, chunks, extracted.problem
            )
            return index_again(store, [number]) if is_current else []

        await self._owner.run(
            lambda replica: replica.index.vocabulary.note(replica.write_store(write))
        )
