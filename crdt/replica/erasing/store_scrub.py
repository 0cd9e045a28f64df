"""Removes remains of deleted rows from the whole store, in short steps.

Rule: the progress is stored with each step, and each step can be repeated. So a scrub
goes on after a kill at any moment.
"""

from typing import Final

from msgspec.structs import replace

from crdt.envelope_log.chains import ChainStore
from crdt.graph.events import Event
from crdt.read_model.text_search.text_index import merge_all_texts
from crdt.replica.graph_writer import GraphWriter
from crdt.store.database import Database
from crdt.store.erasures import (
    ScrubProgress,
    ScrubStage,
    read_erased,
    write_progress,
)

_STAGES: Final = tuple(ScrubStage)
_SCRUBBED: Final = (Event("store.scrubbed", ""),)


class StoreScrub:
    """Runs the passes that remove remains of erased content from one store."""

    def __init__(
        self, database: Database, writer: GraphWriter, chains: ChainStore
    ) -> None:
        self._database = database
        self._connection = database.writer
        self._writer = writer
        self._chains = chains

    def step(self, progress: ScrubProgress, now_ms: int) -> bool:
        """Do the next step; return False if a reader has to end first."""
        # These two cannot be part of a transaction.
        if progress.stage is ScrubStage.PAGES and self._database.drop_remains():
            return True
        if progress.stage is ScrubStage.LOG and not self._database.truncate_log():
            return False
        with self._writer.transaction() as totals:
            following = self._advance(progress)
            if following.stage is ScrubStage.DONE:
                following = ScrubProgress(finished_ms=now_ms)
                totals.add_events(_SCRUBBED)
            write_progress(self._connection, following)
        if following.stage is ScrubStage.DONE:
            self._writer.report(_SCRUBBED)
        return True

    def _advance(self, progress: ScrubProgress) -> ScrubProgress:
        """Do one batch of the store scrub's current pass; return the new progress."""
        match progress.stage:
            case ScrubStage.ENVELOPES:
                erased = read_erased(self._connection)
                if erased is not None and self._chains.erase(erased.envelopes):
                    return progress
            case ScrubStage.BLOCKS:
                last = self._writer.shards.blank_left_places(progress.last_block)
                if last is not None:
                    return replace(progress, last_block=last)
            case ScrubStage.INDEX_BEGIN:
                self._writer.index.vocabulary.clear()
                self._writer.index.checkboxes.clear()
                merge_all_texts(self._connection, is_first=True)
            case ScrubStage.INDEX:
                if merge_all_texts(self._connection, is_first=False):
                    return progress
            case _:
                pass
        return replace(progress, stage=_STAGES[_STAGES.index(progress.stage) + 1])
