"""Every device lists a conflict, until somebody settles it on any of them."""

from itertools import permutations

import pycrdt
import pytest

from crdt.errors import NotFoundError
from crdt.graph.commands import EditBody, PatchNode, RenameNode, ResolveConflict
from crdt.merging.conflict_records import MAX_RECORDS
from crdt.read_model.conflicts import read_conflicts
from crdt.store import text_versions
from crdt.store.bodies import load_body
from crdt.yjs.profile import BODY_TEXT
from daemon.notes.folders.graph.stale_saves import LATE_MS
from tests.support.replicas.exchanging import missing, running
from tests.support.replicas.mirrored import Mirrored, exchange

NOTE = "# Party\n\nIt costs {} euros.\n\nBring a hat.\n".format
BOTH = NOTE("450 euros.\n\nIt costs 600")


def conflicts(device):
    return device.replica.read_store(lambda e: [*read_conflicts(e, None, ("", ""))])


def save(device, text):
    device.device.now_ms += LATE_MS  # or the save may be taken for stale
    device.write("n.md", text)
    device.settle()


def apart(devices, base, *texts):
    if base is not None:
        save(devices[0], base)
        exchange(*devices)
    for device, text in zip(devices, texts, strict=False):
        save(device, text)
    exchange(*devices)


def keep(device, side, at=0):
    found = conflicts(device)[at]
    device.do(ResolveConflict(key=found.node.key, id=found.id, keep=side))
    device.settle()


def state(devices):
    """Return the texts of all files and the number of conflicts, equal on all."""
    exchange(*devices)
    first, *others = ((*e.read().values(), len(conflicts(e))) for e in devices)
    assert all(each == first for each in others)
    return first


def type_over(device, old, new):
    """Replace some letters key by key, as the web app does."""
    number = device.replica.index.keys.number("n")
    editor = pycrdt.Doc(client_id=1000 + device.device.number)
    text = editor.get(BODY_TEXT, type=pycrdt.Text)
    body = device.replica.read_store(lambda store: load_body(store, number, 1))
    editor.apply_update(body.snapshot())
    at = str(text).rindex(old)
    del text[at : at + len(old)]
    for offset, letter in enumerate(new):
        text.insert(at + offset, letter)
        device.do(EditBody(key="n", updates=(editor.get_update(),)))


@pytest.mark.parametrize(
    ("side", "text"), [("first", NOTE(450)), ("second", NOTE(600)), ("both", BOTH)]
)
def test_one_step_settles_it_everywhere(two, side, text):
    """A second answer changes nothing. The same conflict can occur again."""
    for device in two:
        apart(two, NOTE(500), NOTE(600), NOTE(450))
        assert state(two) == (BOTH, 1)
        late = ResolveConflict(key="n", id=conflicts(device)[0].id, keep="first")
        keep(device, side)
        assert isinstance(device.replica.apply([late], 1)[0], NotFoundError)
        assert state(two) == (text, 0)


def test_only_an_edit_of_the_place_settles_it(two):
    """Other edits and a new key do not."""
    apart(two, NOTE(500), NOTE(600), NOTE(450))
    save(two[0], f"Soon!\n{BOTH}")
    assert state(two) == (f"Soon!\n{BOTH}", 1)
    save(two[1], NOTE(525))
    assert state(two) == (NOTE(525), 0)
    apart(two, None, NOTE(600), NOTE(450))
    two[0].do(RenameNode("n", "party"))
    assert state(two) == (BOTH, 1)


def test_opposite_answers_lose_neither_side(two):
    """The conflict returns. Equal answers are one."""
    apart(two, NOTE(500), NOTE(600), NOTE(450))
    for sides, wanted in (("first second", (BOTH, 1)), ("first first", (NOTE(450), 0))):
        for device, side in zip(two, sides.split(), strict=True):
            keep(device, side)
        assert state(two) == wanted


def test_opposite_answers_stay_if_one_is_edited(two):
    """Both choices can still be had."""
    apart(two, NOTE(500), NOTE(600), NOTE(450))
    keep(two[0], "first")
    keep(two[1], "second")
    save(two[0], taxed := NOTE(450).replace("euros", "euros with tax"))

    assert state(two)[1] == 1
    assert sorted(conflicts(two[0])[0].sides) == [
        each.split("\n\n")[1] + "\n" for each in (taxed, NOTE(600))
    ]


@pytest.mark.parametrize("order", [*permutations((450, 600, 700))][::2])
@pytest.mark.parametrize("is_renamed", [False, True])
def test_an_edit_that_did_not_see_a_conflict_leaves_it_open(order, is_renamed):
    """The third device corrects a price while the other two find it disputed."""
    first, second, corrected = map(NOTE, order)
    with running(3) as devices:
        a, b, c = (Mirrored(e, e.home.parent / f"notes {e.number}") for e in devices)
        apart([a, b, c], NOTE(500))
        apart([b, c], None, second)
        save(c, corrected)
        if is_renamed:
            c.do(RenameNode("n", "party"))
        apart([a, b], None, first)
        save(a, f"Soon!\n{a.read()['n.md']}")

        assert state([a, b, c])[1] == 1

        sides = sorted(int(each.split()[2]) for each in conflicts(b)[0].sides)
        assert sides == sorted(order[::2])


def test_an_answer_holds_against_a_device_that_merges_later(two):
    """Both have recorded the same conflict."""
    apart(two, NOTE(500))
    save(two[0], NOTE(600))
    save(two[1], NOTE(450))
    late = [missing(a.device, b.device) for a, b in (two[::-1], two)]
    for device, envelopes in zip(two, late, strict=True):
        device.replica.receive_envelopes(envelopes, device.device.now_ms)
    keep(two[0], "both")
    assert state(two) == (BOTH, 0)


@pytest.mark.parametrize("side", ["first", "second"])
def test_three_values_stay_in_conflict_until_one_is_left(side):
    """No answer leaves two of them unnoticed."""
    with running(3) as devices:
        three = [Mirrored(e, e.home.parent / f"notes {e.number}") for e in devices]
        apart(three, *map(NOTE, (500, 450, 700, 600)))
        assert state(three)[0].count("It costs") == 3
        while state(three)[1]:
            keep(three[0], side)
        assert state(three)[0] in map(NOTE, (450, 600, 700))


@pytest.mark.parametrize("most", [8, text_versions.MAX_VERSIONS])
def test_typing_apart_merges_as_saves_do(two, monkeypatch, most):
    """Also after more keys than versions are kept."""
    monkeypatch.setattr(text_versions, "MAX_VERSIONS", most + 4)
    apart(two, "Give 2.0 ml.\n\nLog\n")
    edits = ("0", "5", "A. Roofer called."), ("2", "3", "B. Plumber called.")
    for device, (old, new, more) in zip(two, edits, strict=True):
        device.device.now_ms -= device.device.now_ms % -60_000
        type_over(device, old, new)
        type_over(device, "", more)
        device.device.now_ms += text_versions.LIVE_MS
    wanted = (
        "Give 2.5 ml.\n\nGive 3.0 ml.\n\nLog\nA. Roofer called.\nB. Plumber called."
    )
    assert state(two) == (wanted, 1)


@pytest.mark.parametrize("side", ["first", "second"])
@pytest.mark.parametrize(
    "arrived",
    [("hat.\n", "hat.\n\nAsk Ann about it.\n"), ("- fun\n", "- fun\n- costly\n")],
)
def test_a_stale_save_is_listed(two, arrived, side):
    """Its second side is the file as it was saved."""
    old = f"---\ntags:\n- fun\n---\n{NOTE(500)}"
    apart(two, old, old.replace(*arrived))
    two[1].write("n.md", saved := old.replace("500", "550"))
    assert state(two) == (saved.replace(*arrived), 1)
    assert conflicts(two[0])[0].kind == "stale_save"
    keep(two[0], side)
    assert state(two) == (saved if side == "second" else saved.replace(*arrived), 0)


@pytest.mark.parametrize("side", ["first", "second", "both"])
def test_a_copy_is_settled_in_the_same_way(two, side):
    """Taking its property does not take back later edits of the text."""
    note = "---\n{}---\n{}\n".format
    apart(two, *(note(f"year: {each}\n", "Old.") for each in (1, 2, 3)))
    first, second = conflicts(two[0])[0].sides
    save(two[0], note(first, "New."))
    keep(two[0], side)
    copies = [note(second, "Old.")] * (side == "both")
    kept = note(second if side == "second" else first, "New.")
    assert state(two) == (*copies, kept, 0)


def test_very_many_conflicts_make_a_copy(two):
    """The note still has both sides of each."""
    count = MAX_RECORDS + 1
    texts = ["".join(f"- row{n}: {e}\n" for n in range(count)) for e in "abc"]
    apart(two, *texts)
    copy, text, listed = state(two)
    assert (copy, text.count("\n"), listed) == (texts[2], 2 * count, 1)


FRONT = "---\nday: {}\nplace: home\nstate: {}\n---\nDear all.\n".format
INVALID = "{{date}}"


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize(("old", "new"), [("never", INVALID), (INVALID, "never")])
def test_front_matter_merges_whether_or_not_it_is_valid(two, order, old, new):
    """One side breaks it or corrects it, and the other one changes a value."""
    apart(two[::order], FRONT(old, "open"), FRONT(new, "open"), FRONT(old, "done # ok"))
    assert state(two) == (FRONT(new, "done # ok"), 0)


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize("base", [None, "Dear all.\n", FRONT("never", "open")])
def test_an_invalid_front_matter_takes_in_a_new_property(two, order, base):
    """The note has one block, also if the property was not set in the file."""
    one, other = two[::order]
    apart(two, base)
    save(one, FRONT(INVALID, "open"))
    if base and base.startswith("---"):
        other.do(PatchNode("n", metadata={"by": "Ann"}))
    else:
        save(other, "---\nby: Ann\n---\nDear all.\n")
    text, count = state(two)
    wanted = FRONT(INVALID, "open\nby: Ann")
    assert (sorted(text.splitlines()), count) == (sorted(wanted.splitlines()), 0)


@pytest.mark.parametrize("order", [1, -1])
def test_comments_in_front_matter_survive(two, order):
    """Also on lines and in lists that the other side changed."""
    note = "---\ncrew:\n  - Ann{}\ncost: {}\n---\n".format
    sides = note(" # ask\n  - Ben", "1 # net"), note("\n  - Ben\n  - Cleo # new", "2")
    apart(two[::order], note("", "1"), *sides)
    assert state(two) == (note(" # ask\n  - Ben\n  - Cleo # new", "2 # net"), 0)


@pytest.mark.parametrize(
    "times",
    [
        ("Tuesday, March 3rd 2026, 10:15:00 am", "Friday, April 3rd 2026, 6:40:00 am"),
        ("2026-03-03T10:00+02:00", "2026-03-03T09:00Z"),
        ("31.03.2026 10:15", "01.04.2026 09:00"),
        ("03/04/2026 11:15 AM", "03/04/2026 1:15 PM"),
        ("Montag, März 9. 2026, 10:15:00", "Dienstag, März 10. 2026, 9:15:00"),
    ],
)
def test_the_later_timestamp_wins(two, times):
    """In the spellings that plugins use."""
    note = "---\ndate modified: {}\n---\nText.\n".format
    for devices in (two, two[::-1]):
        apart(devices, note("2020-01-01"), *map(note, times))
        assert state(two) == (note(times[1]), 0)


TASKS = "# Shop\n\n- [{}] milk\n- [ ] eggs\n- [ ] bread\n- [{}] tea\n".format


@pytest.mark.parametrize("tea", [" ", "x"])
def test_an_undone_change_drops_no_equal_one_in_silence(two, tea):
    """Another program may have copied the first tick, so both results are offered."""
    apart(two, TASKS(" ", " "))
    for device, marks in zip(two, ("  ", f"x{tea}"), strict=True):
        save(device, TASKS("x", " "))
        save(device, TASKS(*marks))

    assert state(two) == (TASKS(" ", tea), 1)
    keep(two[0], "second")
    assert state(two) == (TASKS("x", tea), 0)


def test_two_values_conflict_although_both_devices_deleted_the_line_first(two):
    """From the text without the line, both would only have added one."""
    apart(two, NOTE(500))
    for device, price in zip(two, (600, 450), strict=True):
        save(device, "# Party\n\nBring a hat.\n")
        save(device, NOTE(price))

    assert state(two) == (BOTH, 1)


def test_typing_on_in_a_text_that_another_program_has_copied_raises_no_conflict(two):
    """Nor is a line doubled."""
    apart(two, NOTE(500))
    for device in two:
        save(device, NOTE(600) + "Bring\n")
    save(two[0], text := NOTE(650) + "Bring some cake\n")

    assert state(two) == (text, 0)
