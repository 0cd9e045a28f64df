"""The vectors of matches outlast a restart, but not their texts."""

from contextlib import closing

import pytest

from crdt.read_model.meaning.model_input import digest, text_hash
from crdt.store.database import connect
from crdt.store.store_files import DATABASE_NAME
from daemon.circles.publishing.note_excerpts import compared_text
from daemon.core.home.setup import open_key
from tests.support.daemons.circle import circle_of
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.device_groups import QUIET
from tests.support.replicas.remains import all_in_home
from tests.support.replicas.replicas import scratch_folder
from tests.system.test_matches import post

ADA, ME = range(2)
POSTS = {"Paging": "Pages are mapped to frames.", "Trees": "A node has two children."}
NOTES = {"Paging": "Pages are mapped by a table.", "Locks": "Threads wait in a cycle."}


def write(daemon, notes):
    for title, text in notes.items():
        daemon.api.put_node(title, title)
        daemon.api.request("PUT", node_path(title, "/body"), content=text.encode())


def compare(circle):
    wait_until(lambda: circle.get(ME, "matches")["pending"] == 0)


def stored(circle, notes):
    """Return the titles of those notes of which any page of the store has a vector."""
    pages = all_in_home(circle.members[ME].home)[-1]
    embedded = compared_text if notes is POSTS else digest
    return {
        title for title in notes if text_hash(embedded(title, notes[title])) in pages
    }


def count_of_notes(circle):
    """Return how many vectors of notes there are beside those of search."""
    home = circle.members[ME].home
    key = open_key(home, None, environment={}).key
    with closing(connect(home / DATABASE_NAME, key, is_read_only=True)) as store:
        return store.execute("SELECT count(*) FROM match_vector").get


@pytest.fixture
def circle():
    """Ada has posted, and the other member has compared her posts with own notes."""
    with scratch_folder() as at, circle_of(at, "ada", "me") as made:
        write(made.members[ADA], POSTS)
        write(made.members[ME], NOTES)
        post(made, ADA, *POSTS)
        api = made.members[ME].api
        for word in ("frames", "children"):
            wait_until(lambda word=word: api.get("/v1/search/posts", q=word)["items"])
        wait_until(lambda: compare(made) or stored(made, POSTS) == {*POSTS})
        assert count_of_notes(made) == 2 * len(NOTES)  # search has another model
        yield made


def test_a_restart_embeds_only_what_has_changed(circle):
    """The first answer is complete, even after a crash."""
    me, before = circle.members[ME], circle.get(ME, "matches")
    me.kill()
    me.start(*QUIET)

    assert before["items"]
    assert circle.get(ME, "matches") == before

    write(me, {"Locks": "Nobody waits any more."})
    assert circle.get(ME, "matches")["pending"] == 1


def test_vectors_are_erased_with_a_note_or_its_versions(circle):
    """Nobody has to ask for matches in between."""
    me = circle.members[ME]
    write(me, {"Locks": "Nobody waits any more."})

    me.api.request("POST", "/v1/erasures", {"keys": ["Locks"], "versions": True})
    assert stored(circle, NOTES) == {"Paging"}
    me.api.request("POST", "/v1/erasures", {"keys": ["Paging"]})
    assert stored(circle, NOTES) == set()


def test_vectors_go_with_a_withdrawn_post_and_with_the_circle(circle):
    """Those of the person's notes go with the last circle."""
    circle.members[ADA].api.request("DELETE", f"{circle.route}/contributions/Trees")
    wait_until(lambda: stored(circle, POSTS) == {"Paging"})

    assert circle.members[ME].api.request("DELETE", circle.route).status < 300
    wait_until(lambda: not stored(circle, POSTS) and not count_of_notes(circle))
