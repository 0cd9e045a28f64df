"""Signs browsers in with one-time codes, and tracks their sessions.

Specification: docs/reference/security.md, "The web app". Rules of this file:

1. The caller supplies time and randomness.
2. Only hashes of codes and tokens are stored.
3. Reusing a code ends the session that it created: two parties had the code, and the
   first may not have been the person.
"""

from collections.abc import Callable, Iterable, Sequence
from typing import Final

import msgspec

from crdt.confidential import Confidential
from crdt.store.browsers import BrowserSession
from daemon.access.secrets import TOKEN_BYTES, secret_hash, secret_text

CODE_MS: Final = 60 * 1000
"""Lifetime of a sign-in code that is passed directly to a browser."""
FIRST_CODE_MS: Final = 10 * 60 * 1000
"""Lifetime of the sign-in code that the daemon prints when started in a terminal."""
UNUSED_MS: Final = 30 * 24 * 3600 * 1000
"""A session expires after this time without use."""
MAX_CODES: Final = 16
MAX_SESSIONS: Final = 64
"""Beyond this many browser sessions, the least recently used one ends."""
_USE_STEP_MS: Final = 3600 * 1000
_CODE_BYTES: Final = 16
_BROWSERS: Final = (
    ("Firefox/", "Firefox"),
    ("Edg", "Edge"),
    ("OPR/", "Opera"),
    ("Chrom", "Chrome"),
    ("Safari/", "Safari"),
)
"""`User-Agent` substrings by browser. Order matters: many also contain later ones."""
_SYSTEMS: Final = (
    ("Android", "Android"),
    ("iPhone", "iPhone"),
    ("iPad", "iPad"),
    ("Mac OS", "macOS"),
    ("Windows", "Windows"),
    ("CrOS", "ChromeOS"),
    ("Linux", "Linux"),
)


class SignInCode(Confidential, frozen=True):
    """A new one-time sign-in code, which the web app receives in its URL."""

    code: str
    expires_ms: int


class SignedIn(Confidential, frozen=True):
    """A new session, with the token that only the browser keeps."""

    token: str
    session: BrowserSession


class Browsers:
    """Issues and redeems codes, and finds the session of a token."""

    def __init__(
        self, stored: Iterable[BrowserSession], randomness: Callable[[int], bytes]
    ) -> None:
        self._randomness = randomness
        self._codes: dict[bytes, int] = {}
        """When each code expires, by its hash; the oldest code first."""
        self._sessions = {each.token_hash: each for each in stored}
        self._is_stored = True

    def issue_code(self, now_ms: int, life_ms: int = CODE_MS) -> SignInCode:
        """Return a code with which one browser can sign in."""
        code = secret_text(self._randomness(_CODE_BYTES))
        self._codes[secret_hash(code)] = now_ms + life_ms
        while len(self._codes) > MAX_CODES:
            del self._codes[next(iter(self._codes))]
        return SignInCode(code, now_ms + life_ms)

    def redeem(self, code: str, user_agent: str, now_ms: int) -> SignedIn | None:
        """Return a new session for a sign-in code; None if the code is not valid."""
        given = secret_hash(code)
        expires_ms = self._codes.pop(given, None)
        if expires_ms is None:
            for session in self.sessions(now_ms):
                if session.code_hash == given:
                    self.end(session.id)
            return None
        if now_ms >= expires_ms:
            return None
        token = secret_text(self._randomness(TOKEN_BYTES))
        name = browser_name(user_agent)
        session = BrowserSession(secret_hash(token), given, name, now_ms, now_ms)
        self._keep((*self.sessions(now_ms)[: MAX_SESSIONS - 1], session))
        return SignedIn(token, session)

    def admitted(self, token: str, now_ms: int) -> BrowserSession | None:
        """Return the session of a token, if any, and record its use."""
        found = self._sessions.get(secret_hash(token))
        if found is None or _is_over(found, now_ms):
            return None
        if now_ms - found.used_ms >= _USE_STEP_MS:
            found = msgspec.structs.replace(found, used_ms=now_ms)
            self._sessions[found.token_hash] = found
            self._is_stored = False
        return found

    def sessions(self, now_ms: int) -> list[BrowserSession]:
        """Return the active sessions, most recently used first."""
        going = (s for s in self._sessions.values() if not _is_over(s, now_ms))
        return sorted(going, key=lambda each: each.used_ms, reverse=True)

    def find(self, session_id: str, now_ms: int) -> BrowserSession | None:
        """Return the active session with this id, if any."""
        return next((s for s in self.sessions(now_ms) if s.id == session_id), None)

    def end(self, session_id: str) -> bool:
        """End a session; return whether there was one with this id."""
        others = [each for each in self._sessions.values() if each.id != session_id]
        was_there = len(others) < len(self._sessions)
        if was_there:
            self._keep(others)
        return was_there

    def take_unstored(self) -> Sequence[BrowserSession] | None:
        """Return all sessions if they have changed since the last call, else None."""
        if self._is_stored:
            return None
        self._is_stored = True
        return tuple(self._sessions.values())

    def adopt_sessions(self, other: Browsers) -> None:
        """Admit the sessions of `other`, too."""
        self._sessions = other._sessions | self._sessions  # the same class

    def store_anew(self) -> None:
        """Mark all sessions as not yet stored."""
        self._is_stored = False

    def _keep(self, sessions: Iterable[BrowserSession]) -> None:
        self._sessions = {each.token_hash: each for each in sessions}
        self._is_stored = False


def browser_name(user_agent: str) -> str:
    """Return a name such as `Firefox on Linux`; it never quotes `user_agent`."""
    browser = next((name for mark, name in _BROWSERS if mark in user_agent), None)
    system = next((name for mark, name in _SYSTEMS if mark in user_agent), None)
    return (browser or "A browser") + (f" on {system}" if system else "")


def _is_over(session: BrowserSession, now_ms: int) -> bool:
    return now_ms - session.used_ms >= UNUSED_MS
