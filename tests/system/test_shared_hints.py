"""Commands tell members what is shared, and through which transfer folder."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import Daemon
from tests.support.daemons.households import Household, household, save, share
from transport.pairing.invitation_text import parse_invitation


@pytest.fixture(scope="module")
def house() -> Iterator[Household]:
    """Make computers."""
    with household() as made:
        yield made


@pytest.fixture(scope="module")
def ada(house: Household) -> Daemon:
    """Give Ada a vault with the folder Lab."""
    daemon: Daemon = house.first("ada")
    save(daemon, {"Lab/Drafts/Paper.md": "A draft.\n", "Diary.md": "Tired.\n"})
    house.keep_vaults(daemon)
    return daemon


@pytest.fixture(scope="module")
def space(ada: Daemon) -> str:
    """Share Lab."""
    return str(share(ada, "Lab"))


@pytest.mark.usefixtures("space")
def test_posting_a_shared_folder_says_that_it_is_shared(ada: Daemon) -> None:
    """A folder whose name merely begins like it is missing, as before."""
    line = CommandLine(ada.home)
    circle = ada.api.request("POST", "/v1/circles", {"name": "Club", "alias": "Ada"})
    assert circle.status == 201

    def refusal(folder: str) -> str:
        return line.run("circle", "post-notes", "--folder", folder).stderr

    assert "is shared" in refusal("notes/Lab/Drafts")
    assert "is shared" in refusal("notes/Lab/")
    assert "no such notes" in refusal("notes/Labour")


def test_an_invitation_names_the_transfer_folder(
    house: Household, ada: Daemon, space: str, tmp_path: Path
) -> None:
    """It has neither the path, nor the folder that Ada uses for her own devices."""
    line, own, group = CommandLine(ada.home), tmp_path / "Stick", tmp_path / "Lab drop"
    own.mkdir()
    group.mkdir()
    assert line.run("relay", "add", str(own), "--all-spaces").exit_code == 0
    without = line.run("space", "invite", space, "Cy", "--days", "1")
    assert line.run("relay", "add", str(group), "--space", space).exit_code == 0

    invited = line.run("space", "invite", space, "Bob", "--days", "1")
    text = invited.stdout.strip()
    joined = CommandLine(house.first("bob").home).run("space", "join", text, "--yes")

    assert "transfer folder" not in without.output
    assert "transfer folder 'Lab drop'" in invited.stderr
    assert "transfer folder 'Lab drop'" in joined.stderr
    assert "relay add FOLDER --space" in joined.stderr
    invitation = parse_invitation(text)
    assert invitation is not None
    assert invitation.transfer_folder == "Lab drop"
