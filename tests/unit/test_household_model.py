"""The model of the simulated household notices each broken law, and stories shrink."""

import pytest

from tests.support.household.laws import BrokenLawError, Model, View
from tests.support.household.stories import new_story, parse, shrunk

ONE, TWO, NEW = "dose1x is 2.0 ml\n", "dose2x is 2.0 ml\n", "dose1x is 2.5 ml\n"
SHARED = {"box1/note1.md": ONE + TWO}
OWN = {"own/note2.md": "dose3x is 2.0 ml\n"}
CONFLICT = {
    "path": "note1.md",
    "kind": "edits",
    "first": ONE,
    "second": NEW,
    "text": "",
}


def check(model, ada, bob, conflicts=()):
    files = {"ada": ada | OWN, "bob": bob}
    model.check({who: View(each, [*conflicts], []) for who, each in files.items()})


@pytest.fixture
def model():
    """Ada has just replaced a line of a shared note."""
    model = Model()
    model.members["box1"] = {"ada", "bob"}
    model.hear("ada0", {}, SHARED | OWN)
    check(model, SHARED, SHARED)
    model.hear("ada0", SHARED, {"box1/note1.md": NEW + TWO})
    return model


@pytest.mark.parametrize(
    "text",
    [ONE + TWO, ONE + NEW + TWO, NEW, NEW + TWO + TWO, "dose1x is 2. ml\n" + TWO],
)
def test_a_wrong_text_breaks_a_law(model, text):
    """A line is lost, is back, stands twice, or was written by nobody."""
    with pytest.raises(BrokenLawError, match=r"^text"):
        check(model, *[{"box1/note1.md": text}] * 2)


def test_a_private_line_in_the_files_of_a_member_breaks_a_law(model):
    """Nobody has put it into a shared file."""
    files = {"box1/note1.md": NEW + TWO}

    with pytest.raises(BrokenLawError, match=r"^audience"):
        check(model, files, files | OWN)


def test_a_folder_that_was_set_aside_is_private(model):
    """Its name begins like that of the shared folder."""
    files = {"box1/note1.md": NEW + TWO}
    aside = {"box1 (not shared)/note4.md": "dose4x is 2.0 ml\n"}
    model.hear("ada0", {}, aside)
    check(model, files | aside, files)

    with pytest.raises(BrokenLawError, match=r"^audience"):
        check(model, files | aside, files | aside)


def test_a_conflict_excuses_its_lines_until_a_person_settles_it(model):
    """It must not vanish by itself."""
    both = {"box1/note1.md": ONE + NEW + TWO}
    check(model, both, both, [CONFLICT])

    with pytest.raises(BrokenLawError, match=r"^truth"):
        check(model, both, both)


def test_a_line_may_stand_as_often_as_a_person_typed_it(model):
    """A person who replaces a line does so on both sides of a conflict."""
    typed = "dose2x is 8.0 ml\n"
    twice = {"box1/note1.md": NEW + typed * 2}
    model.hear("ada0", {"box1/note1.md": NEW + TWO}, twice)

    with pytest.raises(BrokenLawError, match="twice"):
        check(model, *[{"box1/note1.md": NEW + typed * 3}] * 2)
    check(model, twice, twice)


def test_only_an_edit_elsewhere_wins_over_an_erasure(model):
    """The edited file keeps the line whose replacement was erased."""
    edited = {"box1/note1.md": ONE}
    model.erase("ada0", "box1/note1.md", NEW + TWO, is_apart=False)

    with pytest.raises(BrokenLawError, match="was removed"):
        check(model, edited, edited)
    model.hear("bob0", SHARED, edited)
    check(model, edited, edited)


def test_a_replacement_that_won_over_a_deletion_holds_when_shared_again(model):
    """The partner's former line must go."""
    old, new = {"box1/note1.md": NEW + TWO}, {"box1/note1.md": NEW + "dose2x is 6.0 ml"}
    check(model, old, old)
    model.unshare("bob0", "box1")
    check(model, old, old)
    model.hear("bob0", old, new)
    model.hear("bob1", old, {})
    check(model, old, new)
    model.share("bob", "box1", new.values())

    with pytest.raises(BrokenLawError, match="was removed"):
        check(model, *[{"box1/note1.md": TWO + new["box1/note1.md"]}] * 2)
    check(model, new, new)


def test_a_story_shrinks_to_the_steps_that_make_it_fail():
    """Its setting goes too, and its text reads back."""
    story = parse(f"route=folder\n{new_story(0, 30, {'a': 5, 'b': 5})}")
    needed = story.steps[3], story.steps[20]

    short = shrunk(story, lambda part: {*needed} <= {*part.steps})

    assert (short.steps, short.setting) == (needed, {})
    assert parse(str(story)) == story
