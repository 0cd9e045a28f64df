"""A change that programs make on their own does not settle a conflict."""

import re

import msgspec
import pytest

from crdt.graph.commands import AdoptConflicts, PatchNode, PutBody
from crdt.merging.conflict_records import ConflictText, with_side
from crdt.merging.conflict_tracking import unsettled
from crdt.merging.results import TextConflict
from crdt.merging.text_merge import merge_texts
from tests.support.replicas.mirrored import exchange, with_folders

DOSE = "# Syrup\n\nGive {} ml, says [[Doctor]] in [it](a/b.md), ![[c.png]].\n".format
UPDATES = {
    "a wikilink": ("[[Doctor]]", "[[Town/Surgery|Doctor]]"),
    "a Markdown link": ("(a/b.md)", "(../x%20y.md)"),
    "an embed": ("![[c.png]]", "![[family/c 1.png]]"),
    "a block id": ("]].\n", "]]. ^4f2a1c\n"),
    "white space": (" ml", "  ml"),
}


def in_conflict(devices, *versions):
    """Let two devices save a note apart. Return the merged file."""
    devices[0].write("n.md", versions[0])
    exchange(*devices)
    for device, text in zip(devices, versions[1:], strict=True):
        device.write("n.md", text)
        device.settle()
    exchange(*devices)
    return devices[0].read()["n.md"]


@pytest.mark.parametrize("update", UPDATES)
def test_both_sides_get_an_update(update):
    """Also if lines were added above and directly below the passage."""
    text, _, conflicts, _ = merge_texts(*map(DOSE, (2, 3, 4)))

    def updated(text):
        return f"Above.\n{text.replace(*UPDATES[update])}Below.\n"

    found = [*unsettled(conflicts, text, updated(text))]

    kept = [with_side(updated(text), found, side) for side in (0, 1)]
    assert kept == [updated(DOSE(3)), updated(DOSE(4))]


def test_a_new_title_settles_no_conflict_below_it():
    """A relabelled note gets one, and the passage can include it."""
    text = "# Old\nMilk\n"
    conflict = TextConflict(0, text, (text, f"{text}Eggs\n"))

    (found,) = unsettled([conflict], text, "# New\nMilk\n")

    assert found.sides == ("# New\nMilk\n", "# New\nMilk\nEggs\n")


@pytest.mark.parametrize(
    "edit", [("3 ml", "5 ml"), ("Give 3", "Not: Give 3"), ("Give 4", "Or\nGive 4")]
)
def test_other_words_settle_a_conflict(edit):
    """Even together with a new link."""
    text, _, conflicts, _ = merge_texts(*map(DOSE, (2, 3, 4)))
    after = text.replace(*edit).replace("Doctor", "Surgery")

    assert not [*unsettled(conflicts, text, after)]


@pytest.mark.parametrize("writers", ["the daemon", "an editor", "both devices"])
def test_a_conflict_outlasts_renames_on_all_devices(writers):
    """The link changes back and forth. Then a person's choice settles the conflict."""
    with with_folders(2) as devices:
        text = in_conflict(devices, *map(DOSE, (2, 3, 4)))
        for name in ("Surgery", "Doctor", "Surgery"):
            renamed = text.replace("Doctor", name)
            for device in devices[: 1 + (writers == "both devices")]:
                if writers == "an editor":
                    device.write("n.md", renamed)
                else:
                    device.do(PutBody("n", renamed))
                device.settle()
            exchange(*devices)
            assert [len(each.conflicts()) for each in devices] == [1, 1]
        devices[1].keep("second")
        exchange(*devices)

        assert devices[0].read() == {"n.md": DOSE(4).replace("Doctor", "Surgery")}
        assert not any(each.conflicts() for each in devices)


@pytest.mark.parametrize("is_saved", [False, True])
def test_a_conflict_in_front_matter_outlasts_a_rename(is_saved):
    """The daemon changes the property, or an editor saves the file."""
    line = 'dose: "{} ml, says [[Doctor]]"\n'.format
    front = f"---\n{line(3)}---\n"
    conflict = TextConflict(4, line(3), (line(3), line(4)))
    record = ConflictText(front).record(conflict, "stale_save", "front")
    with with_folders(1) as (device,):
        device.write("n.md", f"{front}Text\n")
        device.settle()
        stored = msgspec.json.decode(msgspec.json.encode([record]))
        device.do(AdoptConflicts(key="n", records=stored))
        if is_saved:
            device.write("n.md", f"{front}Text\n".replace("Doctor", "Surgery"))
        else:
            device.do(PatchNode("n", metadata={"dose": "3 ml, says [[Surgery]]"}))
        device.settle()

        (found,) = device.conflicts()
        assert found.kind == "stale_save"
        assert "3 ml, says [[Surgery]]" in found.sides[0]
        assert "4 ml" in found.sides[1]


@pytest.mark.parametrize(
    ("edit", "sides"),
    [
        (("3 ml", "5 ml"), [("5", "4")]),
        (("Give 4", "Shake it.\nGive 4"), [("3", "4")]),
        (("3 ml", "4 ml"), []),
        (("Give 3", "At night, give 3"), []),
    ],
)
def test_a_conflict_stays_while_two_values_do(edit, sides):
    """Lines that say the same, or different things, are what the person wants."""
    with with_folders(2) as devices:
        text = in_conflict(devices, *map(DOSE, (2, 3, 4)))

        devices[0].write("n.md", text.replace(*edit))
        devices[0].settle()
        exchange(*devices)

        for device in devices:
            found = [
                tuple("".join(re.findall(r"\d", side)) for side in each.sides)
                for each in device.conflicts()
            ]
            assert found == sides
