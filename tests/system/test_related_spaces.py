"""Related notes and a circle's matches cross spaces, on one device only."""

from dataclasses import replace

import pytest

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.phone import APP, ScriptedPhone
from tests.support.daemons.research_group import POSTS, research_group
from tests.support.replicas.remains import in_home


@pytest.fixture(scope="module")
def group():
    with research_group(FRACTALITY_PHONE_APP=APP) as made:
        yield made


def related(group, space, label):
    path = node_path(group.key(space, label), "/related")
    return {e["node"]["label"]: e for e in group.api(space).get(path)["items"]}


def matches(group, api):
    found = api.get(node_path(group.key(group.lab, "Paging"), "/matches"))
    return {each["post"]["excerpt"] for each in found["items"]}


def gaps(answer):
    return {each["label"] for each in answer["items"]}


def program(group, space):
    made = group.api(space).request(
        "POST", "/v1/programs", {"name": "helper", "matches": True}
    )
    return replace(group.api(space), token=made.document["token"])


def test_a_private_note_gets_shared_notes_with_their_last_writers(group):
    """They are ranked together, and `resonant` stays within its space."""
    found = related(group, None, "Zzzworry")
    own = group.ada.api.get(node_path(group.key(None, "Zzzworry"), "/resonant"))

    assert {k: (e["space"], e["member"]) for k, e in found.items()}.items() >= {
        "Preprocessing": (group.lab, "Bob"),
        "Zzzclub": (group.club, "Ada"),
    }.items()
    scores = [each["resonance"] for each in found.values()]
    assert scores == sorted(scores, reverse=True)
    assert "Zzzworry" not in found
    assert own["items"] == []


def test_a_link_is_offered_only_for_the_private_note(group):
    """From both sides it names the shared note; two shared spaces get none."""
    of_shared = related(group, group.lab, "Preprocessing")

    assert related(group, None, "Zzzworry")["Preprocessing"]["link"] == "Preprocessing"
    assert of_shared["Zzzworry"]["link"] == "Preprocessing"
    assert (of_shared["Zzzworry"]["personal"], of_shared["Zzzworry"]["member"]) == (
        True,
        None,
    )
    assert of_shared["Zzzclub"]["link"] is None


def test_a_shared_note_gets_matches_and_closes_a_gap(group):
    """Neither the space nor the circle changes, and Bob gets no other note."""

    def state():
        return group.api(group.lab).space()["digest"], group.circle.get(0)[
            "fingerprint"
        ]

    before = state()
    wait_until(lambda: matches(group, group.api(group.lab)) == {POSTS["Paging"]})
    wait_until(lambda: gaps(group.circle.get(0, "topics", gaps="true")) == {"Trout"})
    related(group, group.lab, "Preprocessing")

    assert state() == before
    assert in_home(group.bob.home, "censored", space=group.lab)
    for space in (None, group.lab):
        assert not in_home(group.bob.home, "zzzprivate", "Zzzclub", space=space)
    assert not in_home(group.ada.home, "as posted", space=group.lab)


def test_a_shared_note_cannot_be_posted(group):
    """Its matches do not make it the person's own."""
    item = {"key": group.key(group.lab, "Paging"), "title": "Paging"}
    path = f"{group.circle.route}/note-posts"

    assert group.api(group.lab).request("POST", path, {"items": [item]}).status == 409


def test_a_program_stays_in_its_space(group):
    """One of a shared space gets nothing of the personal space's circles."""
    wait_until(lambda: matches(group, group.api(group.lab)))
    shared = program(group, group.lab)
    path = node_path(group.key(group.lab, "Preprocessing"), "/related")
    own_path = node_path(group.key(None, "Zzzworry"), "/related")

    assert matches(group, shared) == set()
    assert shared.request("GET", path).status == 403
    assert program(group, None).request("GET", own_path).status == 403


async def test_a_phone_gets_only_the_spaces_that_it_is_allowed(group):
    """That holds for related notes and for gaps."""
    wait_until(lambda: gaps(group.circle.get(0, "topics", gaps="true")) == {"Trout"})
    phone = await ScriptedPhone.paired(group.ada.api)
    path = node_path(group.key(None, "Zzzworry"), "/related")

    async def seen(link):
        notes = await link.request("GET", path)
        topics = await link.request("GET", f"{group.circle.route}/topics?gaps=true")
        return {e["space"] for e in notes.document["items"]}, gaps(topics.document)

    async with phone.linked() as link:
        assert await seen(link) == (set(), {"Paging", "Trout"})
        assert (
            CommandLine(group.ada.home).run("phone", "allow", group.lab).exit_code == 0
        )
        assert await seen(link) == ({group.lab}, {"Trout"})
