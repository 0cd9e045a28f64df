"""Steps of the schema: wherever a store begins, all come to the same tables.

What a store of version 0.1 holds is checked in `tests/system/test_stores_of_before.py`.
"""

import shutil
from pathlib import Path
from typing import Any

from crdt.graph.commands import PutBody, PutNode
from crdt.read_model.graph_reader import GraphReader
from crdt.store.database import Database
from crdt.store.schema_versions import newest_schema
from tests.support.replicas.replicas import STORE_KEY, Device

FROZEN = Path(__file__).parents[3] / "vectors" / "store-0.1" / "home"


def schema(home: Path, key: bytes) -> list[tuple[Any, ...]]:
    """Return the version and every table and index of a store, as text."""
    with Database(home, key) as database:
        found = database.writer.execute(
            "SELECT name, replace(sql, '\"', '') FROM sqlite_schema ORDER BY name"
        ).fetchall()
        return [(database.writer.pragma("user_version"),), *found]


def test_an_older_store_becomes_like_a_new_one(tmp_path: Path) -> None:
    """A store that version 0.1 made has, once it is open, the schema of a new one."""
    older, new = tmp_path / "older", tmp_path / "new"
    new.mkdir()
    shutil.copytree(FROZEN, older)
    key = bytes.fromhex((FROZEN / "store.key").read_text())

    found = schema(older, key)

    assert found == schema(new, STORE_KEY)
    assert found[0] == (newest_schema(),)


def test_texts_of_an_older_store_are_found(tmp_path: Path) -> None:
    """Its text search is replaced, and filled at the next start; bodies are queued."""
    device = Device(tmp_path)
    with device.running() as replica:
        replica.apply([PutNode("boat", "红船"), PutBody("boat", "C++")], 1)
    with Database(tmp_path, STORE_KEY) as database:
        for table in (
            *("notes_folder", "agreed_note", "agreed_content", "agreed_file"),
            *("past_block", "shard_block", "text_version", "unmerged_node"),
            *("property_change", "replaced_property", "merge_base", "agreed_folder"),
            *("file_text", "file_chunk", "base_text", "text_queue", "body_tail"),
            *("feed_timeline", "scope_exit", "unseen_change"),
        ):
            database.writer.execute(f"DROP TABLE {table}")
        database.writer.execute(
            "DROP INDEX vector_by_text; DROP INDEX node_with_conflict;"
            " DROP INDEX node_by_sequence; ALTER TABLE node DROP COLUMN feed_sequence;"
            " DROP INDEX node_by_arrival; ALTER TABLE node DROP COLUMN arrived_ms;"
            " DROP INDEX node_with_link; DROP INDEX node_without_file;"
            " DROP INDEX node_by_change; DROP INDEX node_by_creation;"
            " ALTER TABLE node DROP COLUMN changed_by; DROP TABLE node_text;"
            " CREATE VIRTUAL TABLE node_text USING fts5 (label, body, content = '',"
            " contentless_delete = 1); DROP TABLE passage; DROP TABLE passage_queue;"
            " DROP TABLE browser; DROP TABLE program; DROP TABLE program_use;"
            " DROP TABLE given_item; DROP TABLE read_source; DROP INDEX node_by_source;"
            " ALTER TABLE shard DROP COLUMN block_place;"
            " CREATE TABLE given_edge (edge); ALTER TABLE given_text ADD request BLOB;"
            " DROP TABLE match_vector; ALTER TABLE circle_item DROP COLUMN vector;"
            " ALTER TABLE circle_item DROP COLUMN text_hash;"
            " ALTER TABLE circle_item DROP COLUMN arrived_ms;"
            " ALTER TABLE circle_item DROP COLUMN is_unseen;"
            " ALTER TABLE circle_item DROP COLUMN is_updated;"
            " ALTER TABLE circle_item DROP COLUMN excerpt_hash;"
            " ALTER TABLE circle_item DROP COLUMN whole_hash;"
            " ALTER TABLE circle_item DROP COLUMN former_ids;"
            " ALTER TABLE circle_invitation DROP COLUMN is_admin;"
            " PRAGMA user_version = 8"
        )

    with (
        device.running() as replica,
        GraphReader(device.database, replica.index) as reader,
    ):
        for query in ("船", "c++", "boat"):
            (hit,) = reader.search(query, limit=9, now_ms=2)
            assert hit.node.key == "boat"
        queued = device.database.writer.execute("SELECT count(*) FROM passage_queue")
        assert queued.fetchall() == [(1,)]
