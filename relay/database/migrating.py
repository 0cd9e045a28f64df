"""Brings the tables of a database to the newest version."""

from importlib import resources
from typing import Final

from crdt.errors import NewerStoreError
from relay.database.connecting import SCHEMA, PostgresConnection

_STATEMENT_END: Final = ";\n\n"


async def migrate(
    connection: PostgresConnection,
    schema: str = SCHEMA,
    package: str = "relay.database",
    until: int | None = None,
) -> None:
    """Run a package's missing migrations, each in one transaction, up to `until`.

    No other process may migrate at the same time. Raises `NewerStoreError` if the
    database is ahead of this program.
    """
    if await connection.fetchval("SELECT to_regnamespace($1) IS NULL", schema):
        await connection.execute(f"CREATE SCHEMA {schema}")
    done = f"{schema}.migration"
    await connection.execute(
        f"CREATE TABLE IF NOT EXISTS {done} (version integer PRIMARY KEY)"
    )
    scripts = migrations(package)
    version = await connection.fetchval(f"SELECT max(version) FROM {done}") or 0
    if version > max(scripts):
        message = (
            f"The relay's database has version {version}, but this program knows only"
            f" {max(scripts)}. Nothing was changed: install the newer program again."
        )
        raise NewerStoreError(message)
    for number in sorted(each for each in scripts if each > version):
        if until is not None and number > until:
            return
        async with connection.transaction():
            await connection.execute(f"SET LOCAL search_path TO {schema}, public")
            for statement in scripts[number]:
                await connection.execute(statement)
            await connection.execute(f"INSERT INTO {done} VALUES ($1)", number)


def migrations(package: str = "relay.database") -> dict[int, list[str]]:
    """Return the statements of each migration, by the version to which it leads."""
    folder = resources.files(package) / "migrations"
    return {
        int(entry.name.partition("_")[0]): entry.read_text().split(_STATEMENT_END)
        for entry in folder.iterdir()
        if entry.name.endswith(".sql")
    }
