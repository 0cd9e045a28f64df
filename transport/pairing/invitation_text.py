"""Invitations for a device or a shared space as one text, and finding pasted ones.

Specification: docs/protocol/pairing.md, "Invitations to paste". Rule: an invitation is
a secret, so no error text repeats it.
"""

import re
import unicodedata
from contextlib import suppress
from itertools import accumulate, islice
from typing import Annotated, Final, Literal

import msgspec

from crdt.confidential import Confidential
from crdt.decoding import Bytes16
from crdt.errors import InvalidError
from fractality_client.messages import Message
from transport.pairing.circle_ticket import (
    MAX_TICKET_CHARACTERS,
    with_checksum,
    without_checksum,
)
from transport.pairing.messages import OfferedRole
from transport.pairing.pairing_code import (
    PairingCode,
    PairingLink,
    parse_code,
    parse_link,
)

INVITATION_SECRET_BYTES: Final = 16
MAX_PASTED_CHARACTERS: Final = 16_384
_MAX_LINES: Final = 256
_PREFIX: Final = re.compile(r"fractality[\s>-]+(device|space|circle)-")
_RELEASED: Final = re.compile(
    r"fractality:pair\?[\w=&:%./\[\]-]*[\w/]|(?<![\w-])\d{1,2}-[a-z]+-[a-z]+(?![\w-])",
    re.ASCII | re.IGNORECASE,
)
type _Text = Annotated[str, msgspec.Meta(max_length=255)]
type _Texts = Annotated[tuple[_Text, ...], msgspec.Meta(max_length=8)]


class PastedInvitation(Confidential, frozen=True, array_like=True, kw_only=True):
    """All that a device needs to join a person's devices or a shared space."""

    version: Literal[1] = 1
    secret: Bytes16
    """Gives the ntfy topic; without `code`, also the password."""
    expires_ms: Annotated[int, msgspec.Meta(ge=0, lt=2**47)]
    addresses: _Texts
    """Those of the inviting device, then its ntfy servers."""
    name: _Text
    """Of the space; for an own device, of the inviting one."""
    code: _Text = ""
    """The pairing code; empty if the invitation lasts for days."""
    relays: _Texts = ()
    role: OfferedRole = ""
    """Empty for an own device."""
    member: _Text = ""
    inviter: _Text = ""
    transfer_folder: _Text = ""
    """The name of the one that the space's members use; never a path."""

    @property
    def link(self) -> PairingLink:
        """The password and the places to ask. Raises `InvalidError`."""
        code = parse_code(self.code) if self.code else long_code(self.secret)
        return PairingLink(code, self.addresses, self.relays, self.secret)


def long_code(secret: bytes) -> PairingCode:
    """Return the code of an invitation that lasts for days. It has no number."""
    return PairingCode(0, (secret[:8].hex(), secret[8:].hex()))


def format_invitation(invitation: PastedInvitation) -> str:
    """Return an invitation as text, for a person to pass on."""
    kind = "space" if invitation.role else "device"
    return f"fractality-{kind}-{with_checksum(msgspec.msgpack.encode(invitation))}"


def find_invitation(text: str) -> str:
    """Return the invitation, ticket, link or code in a text, without what a chat adds.

    If there is none, returns the text, about which its parser then complains.
    """
    if len(text) > MAX_PASTED_CHARACTERS:
        return text
    visible = "".join(each for each in text if unicodedata.category(each) != "Cf")
    plain = re.sub("[\u2010-\u2015]", "-", unicodedata.normalize("NFKC", visible))
    prefixes = [*islice(_PREFIX.finditer(plain.lower()), 4)]
    for prefix in prefixes:
        rest = prefix.string[prefix.end() :][:MAX_TICKET_CHARACTERS]
        lines = re.findall("[a-z0-9]+", rest)
        # Only the checksum tells where the invitation ends, and the next word begins.
        for digits in (*accumulate(lines[:_MAX_LINES]), "".join(lines)):
            with suppress(InvalidError):
                without_checksum(digits, "code")
                return f"fractality-{prefix[1]}-{digits}"
    if prefixes:
        return prefixes[0].string[prefixes[0].start() :]
    found = _RELEASED.search(plain)
    return found[0] if found else text


def parse_invitation(text: str) -> PastedInvitation | None:
    """Return the invitation for a device or space in a text; None for a code or link.

    Raises `InvalidError`, also for the ticket of a circle.
    """
    found = find_invitation(text)
    prefix = _PREFIX.match(found)
    if prefix is None:
        return None
    if prefix[1] == "circle":
        raise InvalidError("code", _FOR_A_CIRCLE)
    try:
        return _DECODER.decode(without_checksum(found[prefix.end() :], "code"))
    except msgspec.DecodeError, UnicodeDecodeError:
        raise InvalidError("code", _TOO_NEW) from None


def parse_pasted(text: str) -> PairingLink:
    """Return the code, link or invitation in a text, or raise `InvalidError`."""
    invitation = parse_invitation(text)
    return parse_link(find_invitation(text)) if invitation is None else invitation.link


_FOR_A_CIRCLE: Final = Message(
    "pairing_code.for_a_circle", "it is an invitation to a circle; paste it there"
)
_TOO_NEW: Final = Message(
    "circle_join.ticket_too_new",
    "it is of a later version: update Fractality to use it",
)
_DECODER: Final = msgspec.msgpack.Decoder(PastedInvitation)
