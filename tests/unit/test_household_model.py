"""The model of the simulated household notices each broken law, and stories shrink."""

import pytest

from tests.support.household import severity
from tests.support.household.laws import BrokenLawError
from tests.support.household.model import Model, View
from tests.support.household.pairs import ACTS, STALE_SAVES, all_pairs
from tests.support.household.stories import new_story, parse, shrunk

ONE, TWO = "dose1x is 2.0 ml\n", "dose2x is 2.0 ml\n"
NEW, OTHER = "dose1x is 2.5 ml\n", "dose1x is 3.0 ml\n"
OWN = {"own/note2.md": "dose3x is 2.0 ml\n"}


def note(*lines, at="box1/sub/note1.md"):
    return {at: "".join(["about note1\n", *lines])}


def conflict(first, second):
    sides = {"first": first, "second": second, "text": first + second}
    return {"path": "box1/sub/note1.md", "kind": "edits", **sides}


BASE, EDITED = note(ONE, TWO), note(NEW, TWO)
MOVED_OUT = note(ONE, TWO, at="own/note1.md")


def check(model, ada, bob=None, conflicts=(), notices=()):
    files = {"ada": ada | OWN, "bob": ada if bob is None else bob}
    model.check({e: View(files[e], [*conflicts], [*notices]) for e in files})


def breaks(symptom, *arguments, **named):
    with pytest.raises(BrokenLawError, match=f"^{symptom}"):
        check(*arguments, **named)


def new_model(**options):
    model = Model(**options)
    model.members["box1"] = {"ada", "bob"}
    model.hear("ada0", {}, BASE | OWN)
    check(model, BASE)
    return model


@pytest.fixture
def model():
    """Ada and Bob share a note. Bob's first computer is apart."""
    return new_model(absences=lambda: frozenset({("bob0", 1)}))


@pytest.mark.parametrize(
    ("symptom", "lines"),
    [
        ("a line is lost", (ONE, TWO)),
        ("a line is lost", (NEW,)),
        ("a line is back", (ONE, NEW, TWO)),
        ("a line is doubled", (NEW, TWO, TWO)),
        ("nobody wrote", (NEW, TWO, "dose1x is 2. ml\n")),
    ],
)
def test_a_wrong_text_breaks_a_law(model, symptom, lines):
    """The right one breaks none."""
    model.hear("ada0", BASE, EDITED)

    breaks(f"text: {symptom}", model, note(*lines))
    check(model, EDITED)


@pytest.mark.parametrize("folder", ["own", "box1 (not shared)"])
def test_a_private_line_in_the_files_of_a_member_breaks_a_law(model, folder):
    """Nobody has put it into a shared file."""
    private = {f"{folder}/note4.md": "dose4x is 2.0 ml\n"}
    model.hear("ada0", {}, private)

    breaks("audience", model, BASE | private)
    check(model, BASE | private, BASE)


def test_two_values_need_a_conflict_until_a_person_settles_it(model):
    """It must not vanish by itself."""
    model.hear("ada0", BASE, EDITED)
    model.hear("bob0", BASE, note(OTHER, TWO))
    both = note(NEW, OTHER, TWO)

    breaks("text: two values", model, both)
    check(model, both, conflicts=[conflict(NEW, OTHER)])
    breaks("truth: a conflict is gone", model, both)
    model.hear("ada0", both, EDITED, [conflict(NEW, OTHER)])
    check(model, EDITED)


def test_an_edit_beside_a_conflict_does_not_bring_a_side_back(model):
    """Another computer has settled the conflict meanwhile."""
    model.hear("ada0", BASE, EDITED)
    model.hear("bob0", BASE, note(OTHER, TWO))
    both, listed = note(NEW, OTHER, TWO), [conflict(NEW, OTHER)]
    check(model, both, conflicts=listed)
    model.hear("ada0", both, EDITED, listed)
    model.hear("bob0", both, note(NEW, OTHER), listed)

    check(model, note(NEW))


def test_edits_of_two_lines_raise_no_conflict(model):
    """Else a product that lists every edit would break no law."""
    model.hear("ada0", BASE, EDITED)
    model.hear("bob0", BASE, note(ONE))

    breaks("quiet", model, EDITED, conflicts=[conflict(NEW + TWO, ONE)])
    check(model, note(NEW))


@pytest.mark.parametrize("place", range(3))
def test_an_undone_change_removes_nobody_elses(model, place):
    """The other computer was apart, so the order does not matter."""
    edits = [("ada0", BASE, EDITED), ("ada0", EDITED, BASE)]
    edits.insert(place, ("bob0", BASE, EDITED))
    for each in edits:
        model.hear(*each)

    breaks("text: a line is lost", model, BASE)
    check(model, EDITED)


@pytest.mark.parametrize("has_bystander", [False, True])
def test_an_undone_change_does_not_keep_a_value_that_its_author_replaced(
    model, has_bystander
):
    """The last value is needed all the same. A bystander has only left the line."""
    last = note(OTHER, TWO)
    model.hear("ada0", BASE, EDITED)
    model.hear("ada0", EDITED, last)
    model.hear("ada1", EDITED, BASE)
    model.hear("ada1", BASE, EDITED)
    if has_bystander:
        model.hear("bob1", EDITED, note(TWO, NEW), [conflict(NEW, ONE)])

    breaks("text: a line is lost", model, EDITED)
    check(model, last)


def test_an_edit_that_stayed_behind_may_follow_after_a_rest(model):
    """It must not vanish with the private file."""
    text = "about note5\ndose5x is 2.0 ml\n"
    private, shared = {"own/note5.md": text}, {"box1/note5.md": text}
    edited = {"own/note5.md": "about note5\ndose5x is 2.5 ml\n"}
    model.hear("ada0", {}, private)
    check(model, BASE | private, BASE)
    model.hear("ada0", private, shared)
    model.hear("ada1", private, edited)
    check(model, BASE | shared | edited, BASE | shared, notices=["note5.md"])
    model.hear("ada0", shared, {"own/sub/note5.md": text})

    breaks("text: a line is lost", model, BASE | private, BASE)
    check(model, BASE | {"own/sub/note5.md": edited["own/note5.md"]}, BASE)


def test_a_note_is_where_somebody_put_it(model):
    """A move and a concurrent rename can both hold."""
    model.hear("ada0", BASE, note(ONE, TWO, at="box1/note1.md"))
    model.hear("bob0", BASE, note(ONE, TWO, at="box1/sub/new.md"))

    breaks("identity: a wrong place", model, note(ONE, TWO, at="box1/other/new.md"))
    breaks("identity: a wrong place", model, BASE)
    check(model, note(ONE, TWO, at="box1/new.md"))


def test_two_files_of_a_note_need_a_notice(model):
    """A member has edited the note while it was taken away."""
    model.hear("ada0", BASE, MOVED_OUT)
    model.hear("bob0", BASE, EDITED)

    breaks("identity: two files", model, MOVED_OUT | EDITED, EDITED)
    check(model, MOVED_OUT | EDITED, EDITED, notices=["note1.md"])


def test_a_persons_own_edit_follows_a_move(model):
    """These acts do not contradict each other, so a notice is no excuse."""
    model.hear("ada0", BASE, MOVED_OUT)
    model.hear("ada1", BASE, EDITED)

    breaks("quiet", model, MOVED_OUT | EDITED, EDITED, notices=["note1.md"])
    check(model, note(NEW, TWO, at="own/note1.md"), {})


def test_an_edit_wins_over_a_deletion_but_a_folders_rename_does_not(model):
    """That rename is no edit of the notes in the folder."""
    renamed, edited = (note(e, TWO, at="box1/sub r2/note1.md") for e in (ONE, NEW))
    model.hear("ada0", BASE, {})
    model.hear("bob0", BASE, renamed)

    breaks("text: a note is back", model, renamed)
    model.hear("bob0", renamed, edited)
    breaks("text: a line is lost", model, {})
    check(model, edited)


def test_only_the_edited_lines_outlast_an_erasure(model):
    """The note does not return whole."""
    model.hear("ada0", BASE, {}, is_erasure=True)
    model.hear("bob0", BASE, EDITED)

    breaks("text: erased lines", model, EDITED)
    check(model, dict.fromkeys(BASE, NEW))


@pytest.mark.parametrize("changed", [EDITED, {}])
def test_what_is_done_in_an_unshared_folder_holds_when_it_is_shared_again(
    model, changed
):
    """Until then, each person has a note of their own."""
    model.unshare("bob0", "box1")
    check(model, BASE)
    model.hear("bob0", BASE, changed)
    check(model, BASE, changed)
    model.share("bob0", "box1", changed)

    breaks("text", model, BASE)
    check(model, changed)


def test_a_question_about_deleted_files_needs_a_deletion(model):
    """A move is none."""
    model.hear("ada0", BASE, MOVED_OUT)
    assert not model.is_mostly_deleting()

    model.hear("ada0", OWN, {})
    assert model.is_mostly_deleting()


def test_every_two_acts_meet_in_each_situation():
    """A stale save needs a connection, and two commands need both daemons."""
    met = {}
    for name in all_pairs():
        situation, _, acts = name.rpartition("/")
        met.setdefault(frozenset(acts.split("+")), set()).add(situation)

    for one in ACTS:
        assert min(len(met[frozenset((one, each))]) for each in STALE_SAVES) == 3
        for other in {*ACTS} - {"erase", "rename_with_links"}:
            assert len(met[frozenset((one, other))]) >= 9


def test_a_story_shrinks_to_the_steps_that_make_it_fail():
    """Its route goes too, its schedule stays, and its text reads back."""
    story = parse(f"route=folder {new_story(0, 30, {'a': 5, 'b': 5})}")
    needed = story.steps[3], story.steps[20]

    short = shrunk(story, lambda part: {*needed} <= {*part.steps})

    assert (short.steps, short.setting) == (needed, {"plans": "box1", "schedule": "0"})
    assert parse(str(story)) == parse(f"# A comment.\n{story.as_line()}") == story


@pytest.mark.parametrize(
    ("symptoms", "counts", "status"),
    [
        ([], [0, 0, 0, 0], 0),
        (["quiet: a needless conflict", "quiet: a needless question"], [0, 0, 0, 2], 3),
        (["quiet: a needless conflict", "identity: two files"], [0, 0, 1, 1], 1),
        (["truth: no advice brings rest"], [0, 1, 0, 0], 1),
        (["text: a line is lost", "audience: a line leaks"], [2, 0, 0, 0], 1),
    ],
)
def test_faults_are_counted_by_class(symptoms, counts, status):
    """The exit status tells needless conflicts and questions from all that is worse."""
    assert [*severity.counts(symptoms).values()] == counts
    assert severity.exit_status(symptoms) == status
