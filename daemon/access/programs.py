"""Tracks the programs that may use the API, their rights and their requests.

Specification: docs/reference/programs.md. Rules of this file:

1. The caller supplies time and randomness.
2. Only hashes of tokens are stored.
"""

from collections import defaultdict, deque
from collections.abc import Callable, Collection, Iterable, Sequence
from itertools import chain
from typing import Final, Literal

from crdt.confidential import Confidential
from crdt.errors import ConflictError, NotFoundError, RefusedError
from crdt.graph.scope import NodeScope
from crdt.ids import MAX_KEY_BYTES
from crdt.store.programs import MAX_USES, Program, ProgramUse
from daemon.access.secrets import TOKEN_BYTES, secret_hash, secret_text
from fractality_client.messages import Message

type ProgramRight = Literal["read", "write", "replace", "matches"]
"""A permission that a request can require of a program."""
MAX_PROGRAMS: Final = 64
MAX_KEYS: Final = 20
"""Maximum number of node keys in the log entry of one request."""


class NotGrantedError(RefusedError):
    """A program's request exceeds its permissions."""


class AddedProgram(Confidential, frozen=True):
    """A new program, with the token that only the program keeps."""

    token: str
    program: Program


class Programs:
    """Looks programs up by token, and logs their requests."""

    def __init__(
        self, stored: Iterable[Program], randomness: Callable[[int], bytes]
    ) -> None:
        self._randomness = randomness
        self._by_token = {each.token_hash: each for each in stored}
        self._is_stored = True
        self._uses: defaultdict[str, deque[ProgramUse]] = _no_uses()
        """Unstored log entries, per program so that none evicts another's."""

    def add(
        self,
        name: str,
        scope: NodeScope,
        now_ms: int,
        *,
        can_write: bool,
        can_replace: bool = False,
        sees_matches: bool = False,
        origin: str | None = None,
    ) -> AddedProgram:
        """Register a program with access to `scope`, and create its token. Raises
        `ConflictError` if the name is in use or there are too many programs.
        """
        if any(each.name == name for each in self.all()):
            message = Message(
                "program.exists",
                "There is a program '{name}' already. It was not changed. Remove it"
                " first, or choose another name.",
                name=name,
            )
            raise ConflictError(message)
        if len(self._by_token) >= MAX_PROGRAMS:
            message = Message(
                "program.too_many",
                "There are {limit} programs already. Remove one first.",
                limit=MAX_PROGRAMS,
            )
            raise ConflictError(message)
        token = secret_text(self._randomness(TOKEN_BYTES))
        program = Program(
            secret_hash(token),
            name,
            can_write,
            scope,
            now_ms,
            can_replace,
            sees_matches,
            origin,
        )
        self._by_token[program.token_hash] = program
        self._is_stored = False
        return AddedProgram(token, program)

    def admitted(self, token: str) -> Program | None:
        """Return the program of a token, None if there is none."""
        return self._by_token.get(secret_hash(token))

    def all(self) -> Sequence[Program]:
        """Return all programs, by name."""
        return sorted(self._by_token.values(), key=lambda each: each.name)

    def find(self, program_id: str) -> Program:
        """Return a program by its id, or raise `NotFoundError`."""
        for each in self._by_token.values():
            if each.id == program_id:
                return each
        message = Message(
            "program.not_found",
            "There is no such program. 'fractality programs list' shows them.",
        )
        raise NotFoundError(message)

    def remove(self, program_id: str) -> None:
        """Revoke a program's token, or raise `NotFoundError`."""
        del self._by_token[self.find(program_id).token_hash]
        self._is_stored = False

    def note(
        self,
        program: Program,
        request: str,
        keys: Collection[str],
        now_ms: int,
        *,
        is_refused: bool,
    ) -> None:
        """Log a program's request, with the keys of the nodes that it concerned."""
        # No node has a longer key, but a program can ask for one that does not exist.
        named = [key[:MAX_KEY_BYTES] for key in sorted(keys)[:MAX_KEYS]]
        more = len(keys) - len(named)
        self._uses[program.id].append(
            ProgramUse(program.id, now_ms, request, is_refused, named, more)
        )

    def take_unstored(self) -> tuple[Sequence[Program] | None, Sequence[ProgramUse]]:
        """Return all programs (None if unchanged), and the new request log entries."""
        programs = None if self._is_stored else self.all()
        uses, self._uses, self._is_stored = self._uses, _no_uses(), True
        held = [each.id for each in self._by_token.values()]
        return programs, [use for program in held for use in uses[program]]

    def store_anew(self, uses: Sequence[ProgramUse]) -> None:
        """Mark all programs and `uses` as not yet stored, after a failed write."""
        later, self._uses, self._is_stored = self._uses, _no_uses(), False
        for use in chain(uses, *later.values()):
            self._uses[use.program].append(use)


def _no_uses() -> defaultdict[str, deque[ProgramUse]]:
    return defaultdict(lambda: deque(maxlen=MAX_USES))
