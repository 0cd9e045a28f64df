"""An invitation is found in whatever a chat or a mail makes of it."""

import textwrap

import msgspec
import pytest

from crdt.errors import InvalidError
from transport.pairing.circle_ticket import with_checksum
from transport.pairing.invitation_text import (
    PastedInvitation,
    find_invitation,
    format_invitation,
    parse_invitation,
    parse_pasted,
)

INVITATION = PastedInvitation(
    secret=bytes(range(16)),
    expires_ms=1_800_000_000_000,
    addresses=("192.168.1.7:7374", "ntfy+https://ntfy.example.org"),
    name="Küche",
    role="writer",
    member="Ben",
    inviter="Ada",
)
TEXT = format_invitation(INVITATION)
LINK = "fractality:pair?code=7-orbit-ladder&at=192.168.1.7:7374"


@pytest.mark.parametrize(
    "pasted",
    [
        TEXT.upper(),
        f"[12:03] Ada: here it is {TEXT} and see you at 7",
        f"“{TEXT}”.",
        f"`{TEXT}`\r\nAda",
        "\n".join(f"> {each}" for each in textwrap.wrap(TEXT, 40)) + "\n> bye",
        "\u200b".join(TEXT),
        "\u00ad".join(textwrap.wrap(TEXT, 30)),
        TEXT.replace("-", "\u2011"),
        f"It begins with fractality-space- and is: {TEXT}",
    ],
    ids=range(9),
)
def test_what_a_chat_adds_does_not_matter(pasted):
    """Words, quotation marks, line breaks and invisible characters."""
    assert parse_invitation(pasted) == INVITATION


@pytest.mark.parametrize(
    "pasted", [TEXT[:-5], TEXT[:40] + TEXT[41:], f"Hi {TEXT[:60]}…"]
)
def test_a_part_of_an_invitation_is_called_incomplete(pasted):
    """The error does not repeat it."""
    with pytest.raises(InvalidError, match="incomplete") as raised:
        parse_pasted(pasted)
    assert TEXT[20:40] not in str(raised.value)


@pytest.mark.parametrize("released", ["7-orbit-ladder", LINK])
def test_codes_and_links_are_found_too(released):
    """The full stop of the sentence is no part of them."""
    assert find_invitation(f"Type this on 2027-01-03: {released}. Thanks") == released


def test_invitations_of_other_versions_are_read():
    """Earlier ones lack the transfer folder, and later ones may have more."""
    fields = [*msgspec.structs.astuple(INVITATION)]

    for each in (fields[:-1], [*fields, "more"]):
        text = f"fractality-space-{with_checksum(msgspec.msgpack.encode(each))}"
        assert parse_invitation(text) == INVITATION


def test_a_lasting_invitation_has_its_secret_as_password():
    """A short one keeps the password of its code, and so its limit of guesses."""
    short = PastedInvitation(
        secret=bytes(16), expires_ms=0, addresses=(), name="desk", code="7-orbit-ladder"
    )

    assert INVITATION.secret[8:].hex().encode() in INVITATION.link.code.password
    assert short.link.code == parse_pasted("7 orbit ladder").code
