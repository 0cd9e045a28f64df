"""The errors of the store and its formats, grouped by who has to act.

FractalityError
├── RefusedError             the request cannot be carried out: nothing changed
│   ├── InvalidError         a value breaks the rules of its field
│   ├── NotFoundError        no such node, edge or trash entry
│   ├── ConflictError        the present state of the graph forbids the request
│   ├── ReadOnlyError        this device may not change the graph
│   └── SearchBudgetError    the answer would take longer than allowed
├── PeerError                bytes of a peer break a protocol: drop and count them
│   ├── MalformedError       the bytes do not decode within their limits
│   │   └── UnfoundedError   they refer to something that does not exist
│   └── ForgedError          the bytes decode but are not what they claim to be
└── StoreError               the store cannot serve: a person has to act
    ├── KeyUnavailableError  the store's key is missing or cannot be read
    │   ├── KeyringClosedError  the keyring has it, and is locked or not there
    │   └── NotAskableError  a passphrase gives it, and there is no way to ask for it
    ├── WrongKeyError        the key does not open the store
    ├── DamagedError         the store's files were changed or cut short
    ├── StoreInUseError      another process holds the home
    ├── NewerStoreError      the store was written by a newer version
    ├── OlderStoreError      the store has to be upgraded first
    └── DiskFullError        no room for the write; nothing was written

The text of an error is for the person who meets it: what happened, what is safe,
what to do. It never carries a secret or the content of a node. If the API can answer
with it, it is a `Message`, which has a code.
"""

from fractality_client.errors import FractalityError as FractalityError
from fractality_client.errors import InvalidError as InvalidError
from fractality_client.errors import KeyUnavailableError as KeyUnavailableError
from fractality_client.errors import RefusedError as RefusedError
from fractality_client.errors import StoreError as StoreError
from fractality_client.limit_messages import worded_limit
from fractality_client.messages import Message


class NotFoundError(RefusedError):
    """There is no such node, edge or trash entry."""


class ConflictError(RefusedError):
    """The present state of the graph forbids the request."""

    def __init__(self, message: str, field: str | None = None) -> None:
        super().__init__(message)
        self.field = field
        """The request field with which the user can override the refusal, if any."""


class ReadOnlyError(RefusedError):
    """The device may not change the graph: it is a reader, or was removed."""


class OutOfScopeError(RefusedError):
    """A program asks to write something outside its scope."""


class SearchBudgetError(RefusedError):
    """The search reached its limit of work before it found the answer."""


class PeerError(FractalityError):
    """Bytes of a peer break a protocol. They are dropped and counted."""


class MalformedError(PeerError):
    """The bytes do not decode within their limits."""


class UnfoundedError(MalformedError):
    """A change refers to something that its author cannot have known."""


class ForgedError(PeerError):
    """The bytes decode, but a signature, hash or owner is wrong."""


class KeyringClosedError(KeyUnavailableError):
    """The keyring is locked, or this session has none; that can change."""


class KeyGoneError(KeyUnavailableError):
    """The keyring works, but no longer has the store's key."""


class NotAskableError(KeyUnavailableError):
    """A passphrase gives the store's key, and there is no way to ask for it."""


class WrongKeyError(StoreError):
    """The key does not open the store."""


class DamagedError(StoreError):
    """The files of the store were changed or cut short."""


class StoreInUseError(StoreError):
    """Another process holds this home."""


class NewerStoreError(StoreError):
    """The store was written by a newer version of this program."""


class OlderStoreError(StoreError):
    """The store was written by an older version, and has to be upgraded first."""


class DiskFullError(StoreError):
    """There is no room for the write; nothing of it was written."""


def decoder_message(reason: object) -> Message:
    """Return a decoder's complaint as a message, with limits in ordinary words."""
    return Message("value.malformed", "{reason}", reason=worded_limit(str(reason)))
