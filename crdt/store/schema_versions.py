"""Migrates the store's schema with the scripts in `migrations/`."""

from collections.abc import Mapping
from functools import cache
from pathlib import Path

import apsw

from crdt.errors import (
    NewerStoreError,
    OlderStoreError,
)


def migrate(connection: apsw.Connection) -> None:
    """Bring the schema to the newest version, one transaction per step.

    Raises `NewerStoreError` if the store is ahead of this program, and
    `OlderStoreError` for a legacy store.
    """
    scripts = _migrations()
    version, newest = connection.pragma("user_version"), max(scripts)
    if version > newest:
        message = (
            f"The store has version {version}, but this program knows only {newest}."
            " Nothing was changed: install the newer program again."
        )
        raise NewerStoreError(message)
    if is_legacy(connection):
        message = (
            "This home is of an older Fractality. Nothing was changed. Upgrade it"
            " first: fractality run"
        )
        raise OlderStoreError(message)
    for number in sorted(each for each in scripts if each > version):
        with connection:
            connection.execute(scripts[number].read_text("utf-8"))
            connection.pragma("user_version", number)


def is_legacy(connection: apsw.Connection) -> bool:
    """Whether a store is one for `crdt.store.migrations.legacy_store`.

    Its number does not tell: the first migration was changed after it.
    """
    query = "SELECT 1 FROM sqlite_schema WHERE name = 'renamed'"
    return connection.pragma("user_version") > 0 and not connection.execute(query).get


def newest_schema() -> int:
    """Return the version of the schema to which this program migrates stores."""
    return max(_migrations())


@cache
def _migrations() -> Mapping[int, Path]:
    """Return the migrations of the schema, by the version to which each leads.

    The first one makes the whole schema in an empty file; each other one changes the
    version before it.
    """
    found = Path(__file__).with_name("migrations").glob("*.sql")
    return {int(path.name.partition("_")[0]): path for path in found}
