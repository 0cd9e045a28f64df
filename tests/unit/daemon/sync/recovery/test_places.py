"""What a person may name as the place from which everything comes back."""

from pathlib import Path
from typing import Final

import pytest

from crdt.errors import InvalidError
from crdt.ids import SpaceId
from crdt.keys.crypto import person_keys
from crdt.keys.identity import new_identity
from daemon.sync.recovery.places import source_at
from daemon.sync.recovery.roster_request import HANDLER_NAME, answer_recovery
from daemon.sync.recovery.source import FoundStatements, NothingFoundError
from tests.support.links.relay_visits import ModelPolicy, relay_server
from tests.support.replicas.roster_language import ENTROPY, SPACE, device, tell
from transport.dialing.endpoint import Endpoint
from transport.link import Link

ADA: Final = person_keys(ENTROPY)
NEW: Final = new_identity(ENTROPY, b"\x77" * 64, "Ada", "new")
ROSTER: Final = tell("ada founds\n ada adds phone").roster()


async def asked(place: str, home: Path) -> FoundStatements:
    """Ask a place with the right words."""
    return await source_at(place, home)(ADA, NEW)


async def leave(_space: SpaceId, _link: Link) -> None:
    """End a link at once."""


async def test_what_answers_at_an_address_need_not_be_known(tmp_path: Path) -> None:
    """A device and a relay are written in the same way, with an access code or not."""
    relay = ModelPolicy(
        statements={SPACE: [each.encoded for each in ROSTER.statements]},
        joined={SPACE: ADA.signing_key.public_key},
    )

    async def answer(question: bytes, _source: str) -> bytes | None:
        return answer_recovery(device("phone"), ROSTER, question)

    async with (
        Endpoint(0, {HANDLER_NAME: answer}) as endpoint,
        relay_server(relay, leave) as address,
    ):
        places = f"127.0.0.1:{endpoint.port}", str(address), f"{address}#sesame"
        found = [set((await asked(place, tmp_path)).statements) for place in places]

    assert found == [{each.encoded for each in ROSTER.statements}] * 3


async def test_nobody_at_an_address_is_told(tmp_path: Path) -> None:
    """The person learns that nothing was changed, and where to look."""
    async with Endpoint(0, {}) as endpoint:
        place = f"127.0.0.1:{endpoint.port}"
        with pytest.raises(NothingFoundError, match=r"Nothing .* answers at 127"):
            await asked(place, tmp_path)
    with pytest.raises(NothingFoundError, match=r"reached at 127.*not checked"):
        await asked(place, tmp_path)


@pytest.mark.parametrize("place", ["nowhere", "./gone", ".", "http://relay.example"])
def test_what_is_no_place_is_refused(
    place: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Nor is the folder where the new device's data will be."""
    monkeypatch.chdir(tmp_path)

    with pytest.raises(InvalidError):
        source_at(place, tmp_path / "home")


async def test_an_empty_folder_brings_nothing(tmp_path: Path) -> None:
    """Whatever else is in it is not read."""
    (tmp_path / "drop").mkdir()
    (tmp_path / "drop" / "letter.txt").write_text("Dear Ada")

    assert not (await asked(str(tmp_path / "drop"), tmp_path / "home")).statements
