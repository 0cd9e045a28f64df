"""The relay finds the PostgreSQL that suits its database, or says what is missing."""

from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from crdt.errors import StoreError
from relay.database.server_programs import (
    ServerPrograms,
    choose,
    program_places,
    programs_in,
    server_account,
    server_programs,
)
from tests.support.relay.postgres import require_postgresql


@pytest.fixture
def folder() -> Iterator[Path]:
    """Return a folder that other accounts can enter, although root runs the tests."""
    with TemporaryDirectory(prefix="relay-") as path:
        Path(path).chmod(0o755)
        yield Path(path)


def install(folder: Path, version: str) -> Path:
    """Make a program that tells its version as PostgreSQL does; return its folder."""
    place = folder / version
    place.mkdir()
    program = place / "postgres"
    program.write_text(f"#!/bin/sh\necho 'postgres (PostgreSQL) {version}'\n")
    program.chmod(0o755)
    return place


def made_by(folder: Path, version: int) -> Path:
    """Write which PostgreSQL made the database in a folder; return the folder."""
    (folder / "data").mkdir()
    (folder / "data" / "PG_VERSION").write_text(f"{version}\n")
    return folder


@pytest.mark.parametrize(
    ("database", "expected"), [(None, 17), (16, 16), (18, 18), (15, None), (19, None)]
)
def test_the_database_decides(database: int | None, expected: int | None) -> None:
    """It gets its own version; a new one gets the newest that has pgvector."""
    found = [
        ServerPrograms(Path("/nowhere"), version, has_vector)
        for version, has_vector in ((15, True), (17, True), (16, True), (18, False))
    ]

    chosen = choose(found, database)

    assert (chosen and chosen.version) == expected


def test_this_machine_has_suitable_programs() -> None:
    """Those that `make postgresql` found or installed are found, with pgvector."""
    require_postgresql()
    chosen = choose(programs_in(program_places(), server_account()))

    assert chosen is not None
    assert chosen.has_vector
    assert {"initdb", "pg_ctl"} <= {each.name for each in chosen.folder.iterdir()}


def test_a_link_leads_to_all_programs(folder: Path) -> None:
    """A folder with a link to one program stands for the folder of that program."""
    place = install(folder, "17.2 (Debian 17.2-1)")
    (folder / "postgres").symlink_to(place / "postgres")

    (found,) = programs_in([folder, place], server_account())

    assert found == ServerPrograms(place, 17, has_vector=False)


def test_given_programs_are_taken(folder: Path) -> None:
    """The folder that the operator names comes before all others."""
    place = install(folder, "16beta2")

    assert server_programs(folder, server_account(), place) == place


def test_old_programs_are_refused(folder: Path) -> None:
    """The sentence says which version is needed, which there is, and what to do."""
    place = install(folder, "15.18")

    with pytest.raises(StoreError, match=r"16 or newer, and .* has PostgreSQL 15\. .*"):
        server_programs(folder, server_account(), place)
    with pytest.raises(StoreError, match=r"has none.*: install PostgreSQL"):
        server_programs(folder, server_account(), folder)


def test_another_version_leaves_the_database_alone(folder: Path) -> None:
    """PostgreSQL 17 is not started on what PostgreSQL 16 wrote."""
    place = install(folder, "17.2")

    with pytest.raises(StoreError, match="install PostgreSQL 16 again"):
        server_programs(made_by(folder, 16), server_account(), place)
