"""The map follows what two people say, and is the same for everybody."""

import random

import pytest

from consensus.views.topic_map import MappedPost, TopicPlace, topic_map


def post(author, name, parent=None, links="", vector=b""):
    """Return a post in the topic with the same name, if there is one."""
    above = parent and parent.encode()
    others = [each.encode() for each in links]
    return MappedPost(
        f"{author}{name}".encode(),
        author.encode(),
        name.encode(),
        vector,
        above,
        others,
    )


def map_of(names, posts):
    keys = [each.encode() for each in names]
    return topic_map(
        {k: [e.id for e in posts if e.reference == k] for k in keys}, posts
    )


def test_a_parent_takes_two_people():
    """It is the nearest ancestor in another topic; `x` is in none."""
    posts = [post("1", "a"), post("1", "b", "a"), post("1", "c", "a")]
    posts += post("2", "a"), post("2", "x", "a"), post("2", "b", "x"), post("2", "c")

    assert map_of("abc", posts).places == {b"b": TopicPlace(b"a", "parent", 2)}


def test_of_opposite_parents_that_of_more_people_stays():
    """One author's own cycle does no harm."""
    posts = [e for who in "123" for e in (post(who, "a"), post(who, "b", "a"))]
    posts += (e for who in "45" for e in (post(who, "a", "b"), post(who, "b", "a")))

    assert map_of("ab", posts).places == {b"b": TopicPlace(b"a", "parent", 5)}


def linked_map(links):
    """Return the map of two people who both have these links."""
    names = {*links, *"".join(links.values())}
    posts = [post(who, e, links=links.get(e, "")) for who in "12" for e in names]
    return map_of(names, posts)


def test_topics_stand_below_the_hub_that_they_link_to():
    """`e` does not link to it. The links that the tree lacks are cross links."""
    found = linked_map({"h": "ae", "a": "hb", "b": "h", "c": "h"})

    below = TopicPlace(b"h", "link", 2)
    assert found.places == dict.fromkeys([b"a", b"b", b"c"], below)
    assert found.cross_links() == {(b"a", b"b"): 2, (b"e", b"h"): 2}


@pytest.mark.parametrize(
    "links",
    [
        {"a": "b", "b": "a"},
        {"a": "b", "b": "c", "c": "d"},
        {"h": "abcd", "a": "h"},
    ],
)
def test_links_without_a_clear_hub_place_nothing(links):
    """TCP does not stand below UDP."""
    assert linked_map(links).places == {}


def test_similar_topics_stand_side_by_side():
    """`c` is near to `b` but not to `a`, and `d` to nothing."""
    vectors = {"a": (99, 0, 0), "b": (99, 70, 0), "c": (0, 99, 0), "d": (0, 0, 99)}
    posts = [post("1", name, vector=bytes(each)) for name, each in vectors.items()]

    found = map_of("abcd", posts)

    assert (found.places, found.groups) == ({}, [[b"a", b"b"]])


@pytest.mark.parametrize("seed", range(12))
def test_any_posts_give_one_forest_in_any_order(seed):
    """No topic is below itself."""
    dice, names = random.Random(seed), [*"abcdefghij"]
    posts = [
        post(
            who,
            e,
            dice.choice([*names, None]),
            dice.sample(names, 2),
            dice.randbytes(3),
        )
        for who in "12345"
        for e in dice.sample(names, 8)
    ]
    found = map_of(names, posts)
    dice.shuffle(posts)
    dice.shuffle(names)

    assert map_of(names, posts) == found
    for key in found.places:
        for _ in names:
            key = found.places[key].parent if key in found.places else None  # noqa: PLW2901
        assert key is None
