"""Stores the browsers in which the person is signed in."""

from collections.abc import Iterable

import apsw
import msgspec


class BrowserSession(msgspec.Struct, frozen=True):
    """The right of one browser to use the API. It has hashes only, no secret."""

    token_hash: bytes
    """SHA-256 of the token that the browser sends."""
    code_hash: bytes
    """SHA-256 of the code by which the person signed in."""
    name: str
    """Such as `Firefox on Linux`."""
    created_ms: int
    used_ms: int
    """Time of its last request, exact to an hour."""

    @property
    def id(self) -> str:
        """The session's id in the API."""
        return self.token_hash[:8].hex()


def read_browsers(connection: apsw.Connection) -> list[BrowserSession]:
    query = "SELECT token_hash, code_hash, name, created_ms, used_ms FROM browser"
    return [BrowserSession(*row) for row in connection.execute(query)]


def write_browsers(
    connection: apsw.Connection, sessions: Iterable[BrowserSession]
) -> None:
    """Replace the stored sessions, in the caller's transaction."""
    connection.execute("DELETE FROM browser")
    connection.executemany(
        "INSERT INTO browser (token_hash, code_hash, name, created_ms, used_ms)"
        " VALUES (?, ?, ?, ?, ?)",
        [msgspec.structs.astuple(each) for each in sessions],
    )
