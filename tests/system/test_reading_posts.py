"""A member reads all posts of a circle, and sees which of them are new."""

import pytest

from tests.support.daemons.circle import circle_of
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.posting import post_notes
from tests.support.replicas.replicas import scratch_folder

ADA, ME = range(2)


@pytest.fixture(scope="module")
def running():
    with scratch_folder() as at, circle_of(at, "ada", "me") as made:
        yield made


@pytest.fixture
def circle(running):
    """A circle in which I have seen all posts."""
    mark_seen(running, up_to=running.get(ME, "posts")["mark"])
    return running


def ask(circle, number, method, part, document=None):
    return circle.members[number].api.request(
        method, f"{circle.route}/{part}", document
    )


def mark_seen(circle, **which):
    return ask(circle, ME, "POST", "posts/seen", which).document["new_posts"]


def titles(circle, **query):
    return [each["title"] for each in circle.get(ME, "posts", **query)["items"]]


def arrive(circle, title, text="It was built long ago.", author=ADA):
    """Post a whole note; return the post once it is the first in my list."""
    post_notes(circle, author, {title: text}, whole=True)

    def first():
        return circle.get(ME, "posts")["items"][:1]

    wait_until(lambda: any(e["title"] == title and e["whole"] for e in first()))
    return first()[0]


def test_posts_are_listed_by_arrival(circle):
    """Both lists have the excerpts; pages, members and words select among the posts."""
    arrive(circle, "Mill", "It grinds the rye.")
    own = arrive(circle, "Weir", author=ME)
    arrive(circle, "Pond")

    page = circle.get(ME, "posts", limit=2)
    assert [(e["title"], e["new"]) for e in page["items"]] == [
        ("Pond", True),
        ("Weir", False),
    ]
    assert titles(circle, limit=1, cursor=page["next"]) == ["Mill"]
    assert [e["posts"] for e in page["members"]] == [page["total"] - 1, 1]
    assert titles(circle, author=own["author"]) == ["Weir"]
    assert titles(circle, q="RYE mill") == ["Mill"]
    released = circle.get(ME, "contributions", mine="false", limit=3)["items"]
    assert [each["text"] for each in released] == ["Pond", "Weir", "Mill"]
    assert released[-1]["excerpt"] == "It grinds the rye."


def test_a_mark_covers_only_the_posts_of_its_list(circle):
    """A post that arrives meanwhile stays new, until it is marked by its id."""
    arrive(circle, "Barn")
    mark = circle.get(ME, "posts")["mark"]
    later = arrive(circle, "Stable")
    assert circle.get(ME)["new_posts"] == 2

    assert mark_seen(circle, up_to=mark) == 1
    assert titles(circle, new="true") == ["Stable"]
    assert mark_seen(circle, ids=[later["id"]]) == circle.get(ME)["new_posts"] == 0


def test_new_posts_can_begin_with_matches(circle):
    """An earlier post on the subject of my note comes before a later one."""
    api, text = circle.members[ME].api, "Pages are mapped to frames by a table."
    api.put_node("memory", "Virtual memory")
    api.request("PUT", node_path("memory", "/body"), content=text.encode())
    arrive(circle, "Virtual memory", text)
    arrive(circle, "Lichens", "A fungus lives together with an alga.")

    expected = ["Virtual memory", "Lichens"]
    wait_until(lambda: titles(circle, new="true", matches_first="true") == expected)


def test_a_post_has_its_whole_note_and_live_links(circle):
    """A withdrawn post has no address any more, and no link leads to it."""
    target = arrive(circle, "Sluice")["id"]
    post = arrive(circle, "Wheel", "Open the [[Sluice]] first.\n\n```\nturn()\n```")
    found = circle.get(ME, f"posts/{post['id']}")
    assert "turn()" in found["text"]
    assert [*found["links"].values()] == [target]

    ask(circle, ADA, "POST", "note-posts/withdraw", {"ids": [target]})

    wait_until(lambda: ask(circle, ME, "GET", f"posts/{target}").status == 404)
    assert circle.get(ME, f"posts/{post['id']}")["links"] == {}


def test_the_circle_says_whether_it_has_votes(circle):
    """Posts alone are no votes."""
    post = arrive(circle, "Granary")
    assert not circle.get(ME)["has_votes"]

    ask(circle, ME, "POST", "votes", {"contribution": post["id"], "vote": "pass"})

    assert circle.get(ME)["has_votes"]


def test_a_joined_circle_is_connecting_until_a_member_answers(circle):
    """It does not say that nobody answers."""
    ada, me = (each.api for each in circle.members)
    ada.request("POST", "/v1/circles", {"name": "Choir"})
    ticket = ada.request("POST", "/v1/circles/Choir/invites", {}).document["ticket"]

    joined = me.request("POST", "/v1/circles/join", {"ticket": ticket}).document

    assert joined["connecting"] or joined["links"]
    assert "removed" not in (joined["fix"] or "")
    wait_until(lambda: me.get("/v1/circles/Choir")["in_step"])
    assert not me.get("/v1/circles/Choir")["connecting"]
