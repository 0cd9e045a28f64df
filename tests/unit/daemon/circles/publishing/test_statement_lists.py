"""A list of statements is posted whole, or leaves nothing behind."""

import pytest

from crdt.errors import ConflictError, InvalidError
from crdt.graph.commands import AddNode
from daemon.circles.publishing.note_posting import NotePosting
from daemon.embeddings.meaning import Embedding
from tests.support.circles.contributions import MODELS
from tests.support.circles.desk import MILL, NOW_MS, embed
from tests.support.circles.desk import desk as open_desk

TEXTS = {1: MILL, 3: "A bench by the pond"}


@pytest.fixture
async def desk():
    async with open_desk() as opened:
        yield opened


async def embed_all(preset, texts, seconds):
    empty = Embedding(bytes(384), MODELS[0])
    return [empty if e == "…" else await embed(preset, e, seconds) for e in texts]


async def post(desk, texts, *, dry_run=False):
    posting = NotePosting(desk.graph, None, desk.ledger, embed_all, lambda: NOW_MS)
    notes = {at: AddNode(f"note-{at}", text) for at, text in texts.items()}
    await posting.post_statements(desk.circle.records, notes, dry_run=dry_run)


async def notes_and_posts(desk):
    notes = {each.key: each.label for each in desk.graph.reader.nodes(limit=9)}
    own = await desk.ledger.own(desk.circle.records)
    return notes, {each.node: each.contribution.text for each in own}


async def test_each_statement_becomes_a_posted_note(desk):
    """But not in a dry run."""
    await post(desk, TEXTS, dry_run=True)
    assert await notes_and_posts(desk) == ({}, {})

    await post(desk, TEXTS)
    notes, posts = await notes_and_posts(desk)
    assert sorted(notes.values()) == sorted(TEXTS.values())
    assert posts == notes


@pytest.mark.parametrize("dry_run", [True, False])
async def test_a_last_statement_without_meaning_stops_all(desk, dry_run):
    """The error has its number in the list."""
    with pytest.raises(InvalidError, match="statement 7"):
        await post(desk, TEXTS | {7: "…"}, dry_run=dry_run)

    assert await notes_and_posts(desk) == ({}, {})


async def test_notes_are_deleted_if_their_posts_are_refused(desk, monkeypatch):
    """As when the person is removed from the circle at that moment."""

    async def refuse(*_):
        raise ConflictError("removed")

    monkeypatch.setattr(type(desk.circle.records), "contribute_all", refuse)
    with pytest.raises(ConflictError):
        await post(desk, TEXTS)

    assert await notes_and_posts(desk) == ({}, {})
