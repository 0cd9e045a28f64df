"""A text is put in order as by the Yjs library, in a bounded number of steps."""

from collections.abc import Iterator, Sequence
from typing import Any, Final

import pytest
from hypothesis import given
from hypothesis import strategies as st
from pycrdt import Doc, Text

from crdt.errors import MalformedError
from crdt.yjs.order import MAX_STEPS, MAX_STEPS_PER_ITEM, AuthorText
from crdt.yjs.profile import BODY
from crdt.yjs.structs import ItemId, TextItem
from crdt.yjs.update import decode_state_vector, parse

CLIENTS: Final = (7, 300, 2**32 - 5, 2**53 - 1)
SIZE: Final = 3000
"""Items of an attack: more than `MAX_STEPS`, and few enough for a test that fails."""
EDITOR: Final = 5000

devices = st.integers(0, len(CLIENTS) - 1)
edits = st.tuples(devices, st.integers(0, 9), st.integers(0, 40), st.integers(1, 3))
"""(who, what, where, how much)."""


class Session:
    """Editors of one text who hear of each other late, in one order of updates."""

    def __init__(self, steps: Sequence[tuple[int, int, int, int]]) -> None:
        """Play the steps."""
        self.updates: list[tuple[int, bytes]] = []
        self.letters: dict[ItemId, str] = {}
        self.whole: Doc[Any] = Doc(client_id=1)
        documents: list[Doc[Any]] = [Doc(client_id=client) for client in CLIENTS]
        heard = [0] * len(CLIENTS)
        for who, what, where, length in steps:
            document = documents[who]
            if what < 3:
                end = heard[who] + (len(self.updates) - heard[who]) * (what + 1) // 3
                for _, update in self.updates[heard[who] : end]:
                    document.apply_update(update)
                heard[who] = end
                continue
            before = document.get_state()
            self._edit(document, CLIENTS[who], (what, where, length))
            update = document.get_update(before)
            self.updates.append((CLIENTS[who], update))
            self.whole.apply_update(update)

    def _edit(self, document: Doc[Any], client: int, edit: tuple[int, ...]) -> None:
        what, where, length = edit
        text: Text = document.get("t", type=Text)
        size = len(str(text))
        place = (0, size, where % (size + 1))[what % 3]
        if what < 5 and size:
            first = where % size
            # pycrdt counts bytes, and each letter here has three.
            del text[3 * first : 3 * min(size, first + length)]
            return
        clock = decode_state_vector(document.get_state()).get(client, 0)
        word = "".join(chr(0x4E00 + len(self.letters) + at) for at in range(length))
        self.letters |= {(client, clock + at): each for at, each in enumerate(word)}
        text.insert(3 * place, word)


@given(st.lists(edits, max_size=40))
def test_the_order_is_that_of_the_library(
    steps: list[tuple[int, int, int, int]],
) -> None:
    """Concurrent edits read the same in the order computed here and in pycrdt."""
    session = Session(steps)
    whole = parse(session.whole.get_update(), BODY)

    order = AuthorText(whole.items, CLIENTS)

    gone = {
        (client, clock)
        for client, ranges in whole.deletes.items()
        for first, end in ranges
        for clock in range(first, end)
    }
    shown = "".join(session.letters[each] for each in order if each not in gone)
    assert shown == str(session.whole.get("t", type=Text))


@given(st.lists(edits, max_size=40), st.sets(st.sampled_from(CLIENTS), min_size=1))
def test_the_verdict_depends_on_the_author_alone(
    steps: list[tuple[int, int, int, int]], own: set[int]
) -> None:
    """Whatever else a device has, it counts the same steps, and none for one editor."""
    session = Session(steps)
    everything = parse(session.whole.get_update(), BODY).items
    before: list[TextItem] = []
    grown = AuthorText((), own)
    for client, update in session.updates:
        items = parse(update, BODY).items
        if client in own:
            others = [each for each in everything if each[0] not in own]
            mine = [each for each in before if each[0] in own]
            late = AuthorText([*others, *mine], own)
            grown.write(items, own)
            late.write(items, own)
            assert late.steps == grown.steps
            assert len(own) > 1 or grown.steps == 0
            assert list(late) == list(grown)
        else:
            grown.offer(items)
        before += items


def base(length: int = SIZE, client: int = 7) -> TextItem:
    """Return one run of text."""
    return client, 0, length, None, None


def upwards(count: int = SIZE, client: int = 7) -> Iterator[TextItem]:
    """Return items that were each written before the last one, at the start."""
    yield client, 0, 1, None, None
    for clock in range(1, count):
        yield client, clock, 1, None, (client, clock - 1)


ATTACKS: Final[dict[str, list[TextItem]]] = {
    "no left neighbour, and each time another right one": [
        base(),
        *((EDITOR, at, 1, None, (7, at + 1)) for at in range(SIZE - 1)),
    ],
    "each time another left neighbour, and the end": [
        base(),
        *((EDITOR, at, 1, (7, SIZE - at - 2), None) for at in range(SIZE - 1)),
    ],
    "from the middle to both ends": [
        base(2 * SIZE),
        *(
            (EDITOR, at, 1, (7, SIZE - at - 2), (7, SIZE + at))
            for at in range(SIZE - 1)
        ),
    ],
    "under many client ids": [
        base(),
        *((EDITOR - at, 0, 1, None, (7, at)) for at in range(1, SIZE)),
    ],
    "as if many editors knew each a little more": [
        *upwards(client=2**40),
        *((EDITOR + at, 0, 1, None, (2**40, at)) for at in range(SIZE)),
    ],
}


@pytest.mark.parametrize("items", ATTACKS.values(), ids=ATTACKS.keys())
def test_distant_neighbours_are_refused_early(items: list[TextItem]) -> None:
    """What would take the library a step for each pair of items is refused."""
    own = {item[0] for item in items}
    text = AuthorText((), own)

    with pytest.raises(MalformedError, match="far apart"):
        text.write(items, own)

    assert text.steps <= MAX_STEPS + MAX_STEPS_PER_ITEM * len(items) + 1


@pytest.mark.parametrize("items", ATTACKS.values(), ids=ATTACKS.keys())
def test_distant_neighbours_in_small_updates_are_refused(items: list[TextItem]) -> None:
    """Spread over many updates, an attack comes not further than in one."""
    own = {item[0] for item in items}
    text = AuthorText((), own)

    def write_all() -> None:
        for item in items:
            text.write([item], own)

    with pytest.raises(MalformedError, match="far apart"):
        write_all()


def test_few_items_are_in_the_way_in_the_order_of_the_library() -> None:
    """What somebody wrote who knew nothing of a text costs a step for each item."""
    text = [base(), *((8, at, 1, (7, at), (7, at + 1)) for at in range(SIZE - 1))]
    clients = {7, 8, 2**40}

    whole = AuthorText([*upwards(client=2**40), *text], clients, max_steps=4 * SIZE)

    assert len(list(whole)) == 3 * SIZE - 1


def test_items_that_need_each_other_are_refused() -> None:
    """Two clients cannot each have known what the other wrote later."""
    items: list[TextItem] = [(7, 0, 1, (9, 0), None), (9, 0, 1, (7, 0), None)]

    with pytest.raises(MalformedError, match="need each other"):
        AuthorText((), ()).write(items, {7, 9})
