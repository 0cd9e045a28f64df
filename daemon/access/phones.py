"""Tracks this device's phones, and the API tokens used on their behalf.

Rule: a token never leaves the daemon. It is added to the requests of a phone that has
proved its key, and changes at each start.
"""

from collections.abc import Callable, Iterable, Sequence
from typing import Final

from msgspec.structs import replace

from crdt.errors import ConflictError, NotFoundError
from crdt.store.phones import Phone
from daemon.access.secrets import TOKEN_BYTES, secret_hash, secret_text
from fractality_client.messages import Message

MAX_PHONES: Final = 8
ENDED_MS: Final = 30 * 24 * 3600 * 1000
"""How long an unpaired phone is remembered, to notify it when it connects."""
_USE_STEP_MS: Final = 3600 * 1000


class Phones:
    """Adds and unpairs phones, and looks them up by token."""

    def __init__(
        self, stored: Iterable[Phone], randomness: Callable[[int], bytes]
    ) -> None:
        self.known = {each.id: each for each in stored}
        """All phones by id, including unpaired ones."""
        self.on_change: Callable[[], None] = lambda: None
        self._randomness = randomness
        self._ids: dict[bytes, str] = {}
        """Phone ids by token hash."""
        self._tokens: dict[str, str] = {}
        self._is_stored = True

    @property
    def paired(self) -> list[Phone]:
        return [each for each in self.known.values() if not each.is_ended]

    def token(self, phone: Phone) -> str:
        if phone.id not in self._tokens:
            self._tokens[phone.id] = secret_text(self._randomness(TOKEN_BYTES))
            self._ids[secret_hash(self._tokens[phone.id])] = phone.id
        return self._tokens[phone.id]

    def admitted(self, token: str, now_ms: int) -> Phone | None:
        """Return the phone of a token, if any, and record its use."""
        found = self.known.get(self._ids.get(secret_hash(token), ""))
        if found is None or found.is_ended:
            return None
        if now_ms - found.used_ms >= _USE_STEP_MS:
            self.known[found.id] = replace(found, used_ms=now_ms)
            self.store_anew()
        return found

    def check_room(self) -> None:
        """Raise `ConflictError` if no further phone can be added."""
        if len(self.paired) >= MAX_PHONES:
            message = Message(
                "phone.too_many",
                "This device has {limit} phones, which is the limit. Remove one:"
                " 'fractality sessions' lists them.",
                limit=MAX_PHONES,
            )
            raise ConflictError(message)

    def put(self, phone: Phone) -> None:
        """Add a phone, or replace it."""
        self.known[phone.id] = phone
        self.store_anew()
        self.on_change()

    def pair(self, phone: Phone, now_ms: int) -> list[str]:
        """Add a phone in place of its earlier pairings, with their spaces. Return the
        ids of those. A phone that was signed out starts without spaces.
        """
        earlier = [each for each in self.paired if each.outbox == phone.outbox]
        for each in earlier:
            self.end(each.id, now_ms)
        spaces = dict.fromkeys(space for each in earlier for space in each.spaces)
        self.put(replace(phone, spaces=tuple(spaces)))
        return [each.id for each in earlier]

    def allow(self, phone_id: str, space: str, *, is_allowed: bool) -> None:
        """Set a phone's access to a shared space. Raises `NotFoundError`."""
        found = self.known.get(phone_id)
        if found is None or found.is_ended:
            message = Message(
                "phone.not_found",
                "There is no such phone. 'fractality sessions' lists them.",
            )
            raise NotFoundError(message)
        others = tuple(each for each in found.spaces if each != space)
        self.put(replace(found, spaces=(*others, space) if is_allowed else others))

    def forget_space(self, space: str) -> None:
        """Revoke all phones' access to a space; rejoining does not restore it."""
        for each in self.paired:
            if space in each.spaces:
                self.allow(each.id, space, is_allowed=False)

    def end(self, phone_id: str, now_ms: int) -> bool:
        """Unpair a phone; return whether it was paired."""
        found = self.known.get(phone_id)
        if found is None or found.is_ended:
            return False
        self.put(replace(found, used_ms=now_ms, is_ended=True))
        return True

    def forget_ended(self, now_ms: int) -> None:
        """Forget the phones that were unpaired more than `ENDED_MS` ago."""
        for each in list(self.known.values()):
            if each.is_ended and now_ms - each.used_ms >= ENDED_MS:
                del self.known[each.id]
                self.store_anew()

    def take_unstored(self) -> Sequence[Phone] | None:
        """Return all phones if they have changed since the last call, else None."""
        was_stored, self._is_stored = self._is_stored, True
        return None if was_stored else tuple(self.known.values())

    def store_anew(self) -> None:
        """Mark all phones as not yet stored."""
        self._is_stored = False
