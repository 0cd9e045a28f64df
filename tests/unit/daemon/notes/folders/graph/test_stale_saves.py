"""A program that has an old text open is told from a person who removes a change."""

import os
import random

import pytest
from hypothesis import given
from hypothesis import strategies as st

from crdt.graph.commands import PutBody, ResolveConflict
from crdt.ids import NodeKey
from crdt.read_model.conflicts import read_conflicts
from crdt.replica.commands.text_merging import merged_texts
from crdt.replica.erasing.erasures import ScrubState
from crdt.store.erasures import ErasureKind
from crdt.store.sources.notes_folders import NotesFolder, write_notes_folder
from daemon.notes.folders.graph import save_base
from daemon.notes.folders.graph.save_base import text_before
from daemon.notes.folders.graph.stale_saves import LATE_MS, MAX_REPEATS, OPEN_MS
from tests.support.replicas.exchanging import give
from tests.support.replicas.mirrored import Mirrored, exchange
from tests.support.replicas.prose import numbered, wrapped
from tests.support.replicas.remains import in_device

LINES = st.lists(st.sampled_from(("Green tea.\n", "\n", "- [ ] milk\n")), max_size=8)
PLACES = st.integers(0, 8)


def with_line(lines: list[str], place: int, line: str) -> list[str]:
    """Return lines with one more."""
    return [*lines[:place], line, *lines[place:]]


@given(lines=LINES, theirs=PLACES, own=PLACES, is_newer_known=st.booleans())
def test_what_others_wrote_stays_when_an_old_text_is_saved(
    *, lines: list[str], theirs: int, own: int, is_newer_known: bool
) -> None:
    """Wherever both wrote; of several texts, the one is found that was open."""
    former = "".join(lines)
    held = "".join(with_line(lines, theirs, "Others wrote this.\n"))
    saved = "".join(with_line(lines, own, "My words are here.\n"))
    known = [former, "".join(with_line(lines, theirs, "Others\n"))]
    base = text_before(
        saved.encode(),
        held.encode(),
        [each.encode() for each in known[: 1 + is_newer_known]],
    ).decode()
    assert base == former
    merged = merged_texts(base, saved, held)
    assert {"Others wrote this.\n", "My words are here.\n"} <= {
        *merged.splitlines(keepends=True)
    }


@pytest.mark.parametrize(
    "saved",
    [
        "tea\nmilk\n",
        "tea\nmilk\nbuy some oat drink\nsalt\noil\n",
        "tea\nmilk\nbuy an oat drink\nsalt\noil\n",
        "tea\nbuy some oat drink\nmilk\nsalt\noil\n",
        "tea\nmilk\nbuy some\nsalt\noil\n",
        "tea\nmilk\nbuy some oat drink\nsea salt\n",
        "buy some oat drink\nsalt\n",
    ],
    ids=["removed", "kept", "corrected", "moved", "shortened", "extended", "only it"],
)
def test_who_has_read_a_change_decides_what_becomes_of_it(saved: str) -> None:
    """Whatever a person does to it, it neither comes back nor is there twice."""
    held = b"tea\nmilk\nbuy some oat drink\nsalt\n"
    assert text_before(saved.encode(), held, [b"tea\nmilk\n"]) == held


@pytest.mark.parametrize("own", ["", "Bring cash.\n"])
@pytest.mark.parametrize("kept", [0, 1])
@pytest.mark.parametrize(
    "lines",
    [
        ("It costs 400 euros.\n", "It costs 450 euros.\n", "It costs 600 euros.\n"),
        ("Friday at the lake\n", "Saturday in the hall\n", "Sunday at my place\n"),
    ],
)
def test_either_side_of_a_conflict_that_arrived_can_be_kept(lines, kept, own):
    """The kept side proves that the conflict was seen."""
    original, *sides = (each.encode() for each in lines)
    held = b"".join(sides)
    assert text_before(sides[kept] + own.encode(), held, [original]) == held


def test_several_new_lines_prove_that_the_text_was_seen():
    """Then one of them can be deleted, or a deleted one written again."""
    first, old, *new = sentences(random.Random(0), 5)
    held = "".join([first, *new]).encode()
    for saved in ([first, *new[1:], "Mine.\n"], [first, old, *new]):
        former = [(first + old).encode()]
        assert text_before("".join(saved).encode(), held, former) == held


@pytest.mark.parametrize("seed", range(12))
def test_one_of_two_new_lines_can_be_deleted(seed):
    """Whichever is longer, also beside an own line. A save without both is stale."""
    roll = random.Random(seed)
    old, own = sentences(roll, 3), sentences(roll, seed % 2)
    new = roll.sample(["- eggs\n", "- coffee\n", "- 買牛奶\n", sentence(roll)], 2)
    held = old
    for line in new:
        held = with_line(held, roll.randint(0, len(held)), line)
    fresh, stale = [e for e in held if e != new[0]] + own, [*old, sentence(roll)]
    former, held, fresh, stale = (
        "".join(e).encode() for e in (old, held, fresh, stale)
    )
    assert text_before(fresh, held, [former]) == held
    assert text_before(stale, held, [former]) == former


@pytest.mark.parametrize(
    ("former", "held", "saved", "is_stale"),
    [
        ("Ask [[baker]]", "Ask [[village shop]]", "Ask [[river people]] now.", False),
        ("Ask [[baker]]", "Ask [[village shop]]", "Ask [[baker]] now.", True),
        ("", "Ask the village shop for flour.", "Ask the mill for flour.", False),
        ("", "Ask the village shop for flour.", "Feed the cat.", True),
        ("Later", "Soup\nCake", "Salad", True),
        ("Later", "Grandmother wants everybody to bring warm blankets", "Salad", True),
    ],
)
def test_a_line_that_arrived_can_be_rewritten(former, held, saved, is_stale):
    """Unless the old words are back, or many words vanish without a trace."""
    former, held, saved = (f"{e}\n\nThe end.\n".encode() for e in (former, held, saved))
    assert text_before(saved, held, [former]) == (former if is_stale else held)


def test_a_time_that_both_plugins_update_hides_no_old_value():
    """Also if the save has edited the line of that value."""
    former, held, saved = (
        f"---\nupdated: 2026-03-01T{time}\n---\nGive {dose}.\n".encode()
        for time, dose in (
            ("09:10", "2 ml"),
            ("18:45", "3 ml"),
            ("19:01", "2 ml daily"),
        )
    )
    assert text_before(saved, held, [former]) == former


@pytest.mark.parametrize("values", [("open", "finished", "cancelled"), (500, 600, 550)])
def test_a_value_that_arrived_can_be_changed(values):
    """A third value takes nothing back."""
    former, held, saved = (f"Plan\nstate: {each}\n".encode() for each in values)
    assert text_before(saved, held, [former]) == held


LIST = """# Shopping

- [ ] milk
- [ ] eggs from the farm at the end of the road
- [ ] bread

Pay in cash, the reader for cards has been broken since May.

The hall costs 300 euros.

First the baker.
Then the market.
Last the bank.
"""
EQUAL_CHANGES = {
    "tick": ("[ ] milk", "[x] milk"),
    "ticks": ("[ ] milk\n- [ ]", "[x] milk\n- [x]"),
    "done": ("[ ] milk", "[x] milk [completion:: 2026-03-01] #bought-at-the-market"),
    "word": ("reader", "terminal"),
    "line": ("bread\n", "bread\n- [ ] a large bag of floury potatoes for the soup\n"),
    "deletion": ("Pay in cash, the reader for cards has been broken since May.\n", ""),
}
MISSED_CHANGES = {
    "line": ("- [ ] bread\n", "- [ ] bread\n- [ ] insulin\n- [ ] syringes\n"),
    "tick": ("[ ] bread", "[x] bread"),
    "value": ("300", "450"),
    "deleted line": ("Then the market.\n", ""),
    "deleted word": ("The hall", "The"),
    "move": (
        "First the baker.\nThen the market.\n",
        "Then the market.\nFirst the baker.\n",
    ),
}


@pytest.mark.parametrize("equal", EQUAL_CHANGES)
@pytest.mark.parametrize("missed", MISSED_CHANGES)
def test_an_equal_change_hides_no_other_one(equal, missed):
    """In whichever order they arrived. A save that has both is not stale."""
    first, same = (
        LIST.replace(*e) for e in (MISSED_CHANGES[missed], EQUAL_CHANGES[equal])
    )
    held = first.replace(*EQUAL_CHANGES[equal])
    assert len({LIST, first, same, held}) == 4
    for between in ([], [first], [same]):
        former = [each.encode() for each in (LIST, *between)]
        for own in ("Mine.\n{}", "{}Mine.\n"):
            stale, fresh = (own.format(each).encode() for each in (same, held))
            base = text_before(stale, held.encode(), former)
            assert base.decode() in (LIST, same)
            assert text_before(fresh, held.encode(), former) == held.encode()


def test_the_base_is_older_than_every_change_that_the_save_lacks():
    """Also if a later text is nearer, because of a long equal line."""
    line = "a large bag of floury potatoes\n"
    former = [b"tea\n", f"tea\n{line}salt\noil\n".encode()]
    held, saved = b"rice\n" + former[1], f"tea\n{line}".encode()
    assert text_before(saved, held, former) == former[0]


def test_a_heading_that_both_wrote_proves_nothing() -> None:
    """Who has an old text may begin the same section."""
    held = b"one\n\n## Evening\nsoup with leek and potatoes for eight persons\n"
    saved = b"one\n\n## Evening\ncalled mum\n"
    assert text_before(saved, held, [b"one\n"]) == b"one\n"


def listed(device):
    """Return the open conflicts."""
    return device.replica.read_store(lambda e: [*read_conflicts(e, None, ("", ""))])


@pytest.mark.parametrize(
    ("former", "held", "saved", "merged"),
    [
        (
            "- [ ] milk\n- [ ] eggs\n",
            "- [x] milk\n- [ ] eggs\n- [ ] insulin\n",
            "- [x] milk\n- [x] eggs\n",
            "- [x] milk\n- [x] eggs\n- [ ] insulin\n",
        ),
        ("one\ntwo\nsix\n", "one\nsix\n", "0\none\ntwo\nsix\n", "0\none\nsix\n"),
    ],
    ids=["equal tick", "deletion"],
)
def test_what_a_save_would_take_back_holds_and_is_listed(
    two, former, held, saved, merged
):
    """The second side is the text as it was saved."""
    arrive(two, former, held)
    two[0].write("tea.md", saved)
    exchange(*two)
    assert two[1].read() == {"tea.md": merged}
    (found,) = listed(two[1])
    two[1].do(ResolveConflict(key="tea", id=found.id, keep="second"))
    exchange(*two)
    assert two[0].read() == {"tea.md": saved}


@pytest.mark.parametrize("side", ["first", "second"])
def test_a_stale_save_does_not_reopen_a_settled_conflict_unseen(two, side):
    """The choice holds, also if it is the text that this device had written."""
    note = "The hall costs {} euros.\n\nWe meet at the barn.\n".format
    two[0].write("tea.md", note(300))
    exchange(*two)
    for device, price in zip(two, (450, 600), strict=True):
        device.write("tea.md", note(price))
        device.settle()
    exchange(*two)
    loaded = two[0].read()["tea.md"]
    two[1].do(ResolveConflict(key="tea", id=listed(two[1])[0].id, keep=side))
    exchange(*two)
    settled = two[0].read()["tea.md"]
    two[0].write("tea.md", loaded + "\nBring chairs.\n")
    exchange(*two)
    assert two[1].read() == {"tea.md": settled + "\nBring chairs.\n"}
    assert [each.kind for each in listed(two[1])] == ["stale_save"]


def test_an_editor_that_has_reloaded_can_take_back_its_own_edits(two):
    """It saves after each of them: a line is cut and pasted, and one is replaced."""
    arrive(two, "one\ntwo\nsix\n", "Theirs.\none\ntwo\nsix\n")
    for own in ("two\nsix", "six", "six\ntwo", "two\nsix\nten", "two\nsix\nzero"):
        two[0].write("tea.md", text := f"Theirs.\none\n{own}\n")
        exchange(*two)
        assert (two[1].read(), listed(two[1])) == ({"tea.md": text}, [])


def test_an_editor_that_has_an_old_text_undoes_no_change_of_others(
    two: tuple[Mirrored, Mirrored],
) -> None:
    """However often it saves without reading the file again."""
    laptop, phone = two
    laptop.write("tea.md", "one\n\ntwo\n\nthree\n")
    exchange(*two)
    for times in (1, 2):
        phone.do(PutBody("tea", "zero\n" + phone.texts()[NodeKey("tea")]))
        exchange(*two)
        laptop.write("tea.md", "one\n\ntwo\n\nthree\n" + "four\n" * times)
        exchange(*two)

    text = "zero\nzero\none\n\ntwo\n\nthree\nfour\nfour\n"
    assert laptop.read() == {"tea.md": text} == phone.read()


@pytest.mark.parametrize(
    ("text", "minutes"), [("one\n", 0), ("one\nthree\n", 10)], ids=["same", "later"]
)
def test_a_change_of_another_device_can_be_removed(
    two: tuple[Mirrored, Mirrored], text: str, minutes: int
) -> None:
    """At once if that is all, else after a while. A conflict can bring it back."""
    laptop, phone = two
    laptop.write("tea.md", "one\n")
    exchange(*two)
    phone.do(PutBody("tea", "one\ntwo\n"))
    exchange(*two)
    assert laptop.read() == {"tea.md": "one\ntwo\n"}

    laptop.device.now_ms += minutes * 60_000
    laptop.write("tea.md", text)
    exchange(*two)
    assert laptop.read() == {"tea.md": text} == phone.read()

    phone.keep("first")
    exchange(*two)
    assert "two" in laptop.read()["tea.md"].split()


@pytest.mark.parametrize("pause_ms", [0, 2 * OPEN_MS])
def test_a_repeated_stale_save_settles_nothing(two, pause_ms) -> None:
    """In the end it wins, so that the folder comes to rest. The conflict stays."""
    laptop, phone = two
    laptop.write("tea.md", "one\n")
    exchange(*two)
    phone.do(PutBody("tea", "one\ntwo\n"))
    exchange(*two)
    for text in ["zero\none\ntwo\n"] * (1 + MAX_REPEATS) + ["zero\none\n"]:
        laptop.write("tea.md", "zero\none\n")
        exchange(*two)
        assert laptop.read() == {"tea.md": text} == phone.read()
        assert len(phone.conflicts()) == 1
        laptop.device.now_ms += pause_ms
        laptop.settle()

    phone.keep("first")
    exchange(*two)
    assert laptop.read() == {"tea.md": "zero\none\ntwo\n"}


def save_late(two, text, *arrivals):
    """Save on the laptop, a day after the last of some texts has arrived there."""
    for each in arrivals:
        two[1].write("tea.md", each)
        exchange(*two)
    two[0].device.now_ms += 24 * 3_600_000
    two[0].settle()
    two[0].write("tea.md", text)
    exchange(*two)


def test_a_late_save_wins_with_a_conflict_that_brings_the_lines_back(two):
    """It outlasts further typing next to the place, which the editor still lacks."""
    laptop, phone = two
    lines = "Green tea\n", "Buy milk\n", "Call the vet\n", "Sweep\n"
    arrivals = ("".join(lines[:count]) for count in range(1, 5))
    save_late(two, "Today\nGreen tea\n", *arrivals)
    assert phone.read() == {"tea.md": "Today\nGreen tea\n"}

    laptop.write("tea.md", "Today\nGreen tea, hot\n")
    exchange(*two)
    phone.keep("first")
    exchange(*two)

    assert laptop.read() == {"tea.md": "Today\nGreen tea, hot\n" + "".join(lines[1:])}
    assert not laptop.conflicts()


def test_a_late_save_reports_a_property_that_it_lacks(two):
    """The conflict brings it back, and keeps the edit of the text."""
    note = "---\nkind: tea\n{}---\nGreen\n{}".format
    save_late(two, note("", "Hot\n"), note("", ""), note("from: Japan\n", ""))

    two[1].keep("first")
    exchange(*two)

    assert two[0].read() == {"tea.md": note("from: Japan\n", "Hot\n")}


@pytest.mark.parametrize(
    "text",
    [
        "- [ ] oat milk\n",
        "- [ ] eggs\n- [ ] tea\n- [x] oat milk\n",
        "- [ ] oat milk\n- [ ] bread\n",
    ],
    ids=["deleted around it", "ticked", "kept"],
)
def test_ordinary_work_on_what_arrived_earlier_raises_no_conflict(two, text):
    """These saves show that their editor had the new line."""
    before = "- [ ] eggs\n- [ ] tea\n"
    save_late(two, text, before, f"{before}- [ ] oat milk\n")

    assert (two[1].read(), two[1].conflicts()) == ({"tea.md": text}, [])


def sentence(roll):
    """Return a task that has its markup and its short words in common with others."""
    words = ("".join(roll.choices("abcdefghiklmnoprstu", k=6)) for _ in range(3))
    return "- [ ] {} the {} of {}.\n".format(*words)


def sentences(roll, count):
    return [sentence(roll) for _ in range(count)]


@pytest.mark.parametrize(
    ("seed", "count", "length"),
    [*((seed, 3, 4) for seed in range(8)), (8, 120, 3), (9, 1, 3000)],
)
def test_a_stale_save_removes_nothing(two, seed, count, length):
    """However many or large the notes, whichever version was open, after a kill too."""
    roll, (laptop, phone) = random.Random(seed), two
    notes = {f"{n}.md": [sentences(roll, length)] for n in range(count)}

    def edited(lines):
        return with_line(lines, roll.randint(0, len(lines)), sentence(roll))

    for _ in range(8 if count == 3 else 2):
        for path, versions in notes.items():
            versions.append(edited(versions[-1]))
            phone.write(path, "".join(versions[-1]))
        exchange(*two)
    saved = {path: edited(roll.choice(e[1:-1])) for path, e in notes.items()}
    for path, lines in saved.items():
        laptop.write(path, "".join(lines))
    if seed % 2:
        laptop.begin()
        laptop.survive(roll.randrange(60))
    exchange(*two)

    files = laptop.read()
    assert files == phone.read()
    for path, lines in saved.items():
        wanted = sorted({*lines, *notes[path][-1]})
        assert sorted(files[path].splitlines(keepends=True)) == wanted


def arrive(two, old, new):
    """Let the laptop's file change from one text to another by an edit on the phone."""
    for text in (old, new):
        two[1].write("tea.md", text)
        exchange(*two)


def test_the_time_of_the_save_counts_if_the_daemon_was_stopped(two):
    """It may start days later."""
    laptop = two[0]
    arrive(two, "one\n", "one\ntwo\n")
    laptop.write("tea.md", "zero\none\n")
    os.utime(laptop.folder / "tea.md", ns=(0, laptop.device.now_ms * 1_000_000))
    laptop.device.now_ms += 1000 * OPEN_MS
    laptop.begin()
    exchange(*two)
    assert laptop.read() == {"tea.md": "zero\none\ntwo\n"}


@pytest.mark.parametrize("line", ["- [ ]\n", "modified: 2026-03-01\n", "|---|\n"])
def test_a_line_that_programs_add_proves_nothing(line):
    """A plugin on each device may write it."""
    held, saved = f"{line}one\nsoup with leek and potatoes\n", f"{line}zero\none\n"
    assert text_before(saved.encode(), held.encode(), [b"one\n"]) == b"one\n"


@pytest.mark.parametrize("seed", range(40))
def test_a_corrected_typo_takes_nothing_back(seed):
    """But two people can spell one line differently, so it excuses no two others."""
    roll = random.Random(seed)
    old, word, at = sentences(roll, 4), "chamomile\n", roll.randrange(8)
    slip = roll.choice(("", "x", word[at] * 2))
    swapped = word[:at] + word[at + 1] + word[at] + word[at + 2 :]
    typo = roll.choice((word[:at] + slip + word[at + 1 :], swapped))
    former, more = "".join(old).encode(), sentences(roll, seed % 2 * 2)
    held = "".join([*old, typo, *more]).encode()
    for kept in (more, []):
        saved = "".join([*old, word, *kept, *sentences(roll, 2)]).encode()
        assert text_before(saved, held, [former]) == (held if kept == more else former)


@pytest.mark.parametrize("seed", range(8))
def test_lines_that_are_moved_to_another_file_were_seen(two, seed):
    """To a new or a known file, saved before or together, also among many others."""
    roll, laptop = random.Random(seed), two[0]
    old, more = ("".join(sentences(roll, roll.randint(2, 5))) for _ in range(2))
    if seed % 2:
        laptop.write("z.md", "Tasks\n")
    arrive(two, old, old + more)
    wanted = {f"u{n}.md": sentence(roll) for n in range(110 if seed < 2 else 0)}
    wanted |= {"z.md": "Tasks\n" + more, "tea.md": old + "See the tasks.\n"}
    for path, text in wanted.items():
        laptop.write(path, text)
        if seed >= 6:
            laptop.settle()
    exchange(*two)
    assert laptop.read() == wanted


def test_a_line_in_another_stale_save_was_not_seen(two):
    """The other device has moved it, and both notes were open here."""
    laptop, phone = two
    line = "Buy some oat drink.\n"
    for a, b in ((line, ""), ("Something else entirely.\n", line)):
        phone.write("a.md", "one\n" + a)
        phone.write("b.md", "two\n" + b)
        exchange(*two)
    laptop.write("a.md", "zero\none\n" + line)
    laptop.write("b.md", "zero\ntwo\n")
    exchange(*two)
    assert laptop.read()["b.md"] == "zero\ntwo\n" + line


@pytest.mark.parametrize("is_guessed", [False, True])
def test_an_editor_follows_only_a_certain_rename(two, is_guessed):
    """A new file that resembles a deleted one gets no text that it never had."""
    laptop, old = two[0], "".join(sentences(random.Random(0), 8))
    arrive(two, old, old + "More.\n")
    (laptop.folder / "tea.md").rename(laptop.folder / "new.md")
    if not is_guessed:
        laptop.settle()
    laptop.write("new.md", "Mine.\n" + old)
    exchange(*two)
    assert laptop.read() == {"new.md": "Mine.\n" + old + "More.\n" * (not is_guessed)}


@pytest.mark.parametrize("kind", [None, ErasureKind.NODE, ErasureKind.VERSIONS])
def test_a_replaced_text_expires_or_is_erased(two, kind):
    """Erasing needs no running folder."""
    laptop, device = two[0], two[0].device
    folder = NotesFolder(str(laptop.folder), "notes", "0000")
    laptop.replica.write_store(lambda store: write_notes_folder(store, folder, 1))
    arrive(two, "one\nzzqquince\n", "one\ntwo\n")
    laptop.cycle.save()
    assert "agreed_content" in in_device(device, "zzqquince")
    if kind is None:
        device.now_ms += LATE_MS + OPEN_MS
        laptop.settle()
        assert "agreed_content" not in in_device(device, "zzqquince")
    else:
        laptop.replica.erasures.erase(["tea"], kind, device.now_ms)
        while laptop.replica.erasures.step(device.now_ms) is not ScrubState.IDLE:
            pass
        assert in_device(device, "zzqquince") == set()


def test_few_of_many_versions_are_compared_word_by_word(monkeypatch):
    """Somebody who types on another device leaves hundreds of them."""
    lines, calls, difference = (
        sentences(random.Random(0), 300),
        [],
        save_base.difference,
    )
    *former, held = ("".join(lines[:n]).encode() for n in range(300))
    monkeypatch.setattr(
        save_base, "difference", lambda *texts: calls.append(1) or difference(*texts)
    )
    assert text_before(b"Mine\n" + former[123], held, former) == former[123]
    assert len(calls) < 10


@pytest.mark.parametrize(
    ("former", "held", "saved", "is_stale"),
    [
        ("Recipes here", "recipess here", "Recipes here\nMine", False),
        ("recipess here", "Recipes here", "recipess here\nMine", True),
        ("Recipes here", "recipess here\nTheirs", "Recipes here\nMine", True),
        ("sort by name", "sort by first name", "Mine", False),
        ("sort by name", "sort by first name", "sort by name, mine", True),
        ("sort by name", "Theirs\nsort by name", "Mine", True),
    ],
    ids=["typo", "correction", "typo and line", "deleted", "edited", "beside deleted"],
)
def test_which_small_changes_make_a_save_stale(two, former, held, saved, is_stale):
    """A typo that is taken back does not, nor a word in a line that is deleted."""
    former, held, saved = (f"Start\n{each}\n" for each in (former, held, saved))
    for name in ("soup", "cake"):
        two[0].write(f"{name}.md", f"Recipes for {name}\n")
    arrive(two, former, held)
    two[0].write("tea.md", saved)
    exchange(*two)
    assert (two[0].read()["tea.md"] != saved) == is_stale


def test_a_sentence_that_arrived_earlier_is_listed_if_it_is_overwritten(two):
    """The save has the line neither in its old form nor in its new one."""
    note = "Tea\n{}\nMilk\n".format
    before = note("See the shelf"), note("Ask the neighbour who keeps the goats for it")
    save_late(two, text := note("We buy some on the way home"), *before)

    assert two[1].read() == {"tea.md": text}
    assert "goats" in str(listed(two[1]))


def test_a_late_save_reports_a_deleted_line_that_it_brings_back(two):
    """By its words, an older text is as near to the save as the one that was open."""
    note = "{}Give tea.\n{}".format
    arrivals = note("Salt 2.0 g\n", ""), note("Salt 2.5 g\n", ""), note("", "")
    save_late(two, note("Salt 2.5 g\n", "Oil 2.0 g\n"), *arrivals)

    two[1].keep("first")
    exchange(*two)

    assert two[0].read() == {"tea.md": note("", "Oil 2.0 g\n")}


def test_a_late_save_does_not_win_over_more_than_a_conflict_can_hold(two):
    """It is merged instead."""
    text = "Tea\n" + "".join(sentences(random.Random(0), 3_000))
    save_late(two, "Today\nTea\n", "Tea\n", text)

    assert two[0].read()["tea.md"] == f"Today\n{text}" == two[1].read()["tea.md"]


def test_a_line_that_both_may_have_typed_deletes_no_other_one_unseen(two):
    """The save may also be a deletion. So it wins, with a conflict."""
    arrive(two, "- tea\n", "- tea\n- oat milk\n- insulin\n")

    two[0].write("tea.md", "- tea\n- oat milk\n")
    exchange(*two)

    assert two[1].read() == {"tea.md": "- tea\n- oat milk\n"}
    two[1].keep("first")
    exchange(*two)
    assert two[0].read() == {"tea.md": "- tea\n- oat milk\n- insulin\n"}


def test_a_conflict_beside_a_lacking_change_hides_nothing_of_the_save(two):
    """The save deletes a line that is edited just then, and has an old value below."""
    text = "{}Give {} ml.\n\nCall the vet.\n".format
    arrive(two, text("Bring 1 towel.\n", 2), text("Bring 1 towel.\n", 3))
    two[1].write("tea.md", text("Bring 4 towel.\n", 3))
    two[1].settle()

    two[0].write("tea.md", text("", 2))
    give(two[1].device, two[0].device)
    exchange(*two)

    two[1].keep("second")
    exchange(*two)
    assert two[0].read() == {"tea.md": text("", 2)}


def test_a_late_save_lists_a_line_that_arrived_at_an_open_conflict(two):
    """Both conflicts are found by the same line."""
    save_late(two, "Give 2 ml.\nRest.\n", "Give 2 ml.\n", "Give 3 ml.\n")
    assert len(two[0].conflicts()) == 1

    arrival = "Shake the bottle.\nGive 2 ml.\nRest.\n"
    save_late(two, "Give 2 ml.\nRest.\nDrink.\n", arrival)

    assert len(two[0].conflicts()) == 2


def test_a_late_save_lists_all_lines_since_a_text_that_lasted(two):
    """The editor has loaded neither the first of the week's texts nor a last one."""
    lines = "Tea\nMilk\nRice\nPlums\nSalt\nBread\nSoap\nOil\n".splitlines(keepends=True)
    for count in range(1, len(lines) + 1):
        two[1].write("tea.md", "".join(lines[:count]))
        exchange(*two)
        two[0].device.now_ms += 2 * OPEN_MS * (count == 2)

    save_late(two, "Today\nTea\nMilk\n")
    two[0].keep("first")
    exchange(*two)

    assert two[1].read() == {"tea.md": "Today\n" + "".join(lines)}


def test_to_move_a_line_that_arrived_raises_no_conflict(two):
    """The save lacks it only at its former place."""
    arrive(two, "- tea\n- rice\n", "- tea\n- rice\n- oat milk\n")

    two[0].write("tea.md", "- oat milk\n- tea\n- rice\n")
    exchange(*two)

    assert not two[1].conflicts()


def test_a_stale_save_does_not_override_a_change_that_is_not_yet_in_its_file(two):
    """The save has the value that arrived, which the phone has taken back since."""
    laptop, phone = two
    first = "Shake well.\nGive 1 ml.\nRest.\n"
    arrive(two, first, "Wash your hands before.\nShake well.\nGive 2 ml.\nRest.\n")
    phone.write("tea.md", first)
    phone.settle()

    give(phone.device, laptop.device)
    laptop.write("tea.md", "Shake well.\nGive 2 ml.\nRest.\n")
    exchange(*two)

    assert phone.read() == {"tea.md": first}


def test_a_save_does_not_override_a_former_value_that_was_typed_meanwhile(two):
    """The save's base is guessed, and has the very value that the phone has typed."""
    laptop, phone = two
    note = "Shake well.\nGive {} ml.\nRest.\n".format
    arrive(two, note("2.0"), note("2.5"))
    phone.write("tea.md", note("2.0"))
    phone.settle()

    give(phone.device, laptop.device)
    laptop.write("tea.md", note("6.0"))
    exchange(*two)

    assert phone.read() == laptop.read()
    assert {"Give 2.0 ml.", "Give 6.0 ml."} <= {*phone.read()["tea.md"].splitlines()}
    assert phone.conflicts()


def test_a_stale_save_that_equals_its_base_is_listed(two):
    """The former value may have been typed, while the phone typed a third one."""
    laptop, phone = two
    note = "{}Shake well.\nGive {} ml.\nRest.\n".format
    arrive(two, note("", 1), note("Wash your hands before.\n", 2))
    phone.write("tea.md", note("Wash your hands before.\n", 3))
    phone.settle()

    give(phone.device, laptop.device)
    laptop.write("tea.md", note("Wash your hands before.\n", 1))
    exchange(*two)

    assert phone.read() == {"tea.md": note("Wash your hands before.\n", 3)}
    laptop.keep("second")
    exchange(*two)
    assert phone.read() == {"tea.md": note("Wash your hands before.\n", 1)}


STEPS = "Turn off the water.", "Drain the boiler.", "Open the valve.", "Clean it."
ROOF = (
    "The roofer came on Monday and looked at the north side. He says that the tiles are"
    " sound, but the gutter must be replaced before the winter. The offer is 900 euros,"
    " and the spare key is not with the neighbour, who waters the plants on Tuesday."
)


@pytest.mark.parametrize(
    ("arrival", "edit"),
    [
        ((" not", ""), ("Tuesday", "Friday")),
        (("900", "950"), ("roofer came", "roofer from the next village came")),
    ],
)
def test_a_stale_save_that_wraps_anew_undoes_nothing(two, arrival, edit):
    """Neither a deleted word nor a value."""
    arrive(two, wrapped(ROOF), wrapped(ROOF.replace(*arrival)))

    two[0].write("tea.md", wrapped(ROOF.replace(*edit)))
    exchange(*two)

    both = ROOF.replace(*arrival).replace(*edit)
    assert two[1].read()["tea.md"].split() == both.split()
    assert {each.kind for each in listed(two[1])} == {"stale_save"}


def test_wrapping_an_arrived_paragraph_anew_is_no_stale_save(two):
    """The save keeps none of the arrived lines, but nearly all their words."""
    plan = (
        "We meet at the station at eight and take the first train to the valley, where "
        "the path follows the river for two hours before it climbs through the forest "
        "to the hut below the pass, which is open until October."
    )
    arrive(two, "Trip\n", "Trip\n\n" + wrapped(plan))
    edited = "Trip\n\n" + wrapped(
        plan.replace("at eight", "at a quarter past eight sharp")
    )

    two[0].write("tea.md", edited)
    exchange(*two)

    assert two[1].read() == {"tea.md": edited}
    assert not listed(two[1])


def test_a_stale_save_that_renumbers_deletes_no_step(two):
    """The numbers of the other steps are no sign that it has seen the new one."""
    arrive(two, numbered(*STEPS), numbered("Turn off the power.", *STEPS))
    own = *STEPS[:2], "Fetch a bucket.", *STEPS[2:]

    two[0].write("tea.md", numbered(*own))
    exchange(*two)

    assert two[1].read() == {"tea.md": numbered("Turn off the power.", *own)}
