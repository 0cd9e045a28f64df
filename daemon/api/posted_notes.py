"""Finds the posts of notes in all circles, before the notes are deleted or erased."""

from collections.abc import Collection, Sequence

import msgspec

from crdt.ids import NodeKey
from daemon.api.service import Service
from daemon.circles.publishing.own_posts import OwnPost, OwnPosts
from daemon.circles.publishing.responses import responses_to_own_posts


class PostsInCircle(msgspec.Struct, frozen=True):
    """Posts of this person, which members can read until they are withdrawn."""

    circle: str
    circle_name: str
    ids: list[str]
    titles: list[str]
    replies: int
    """Other people's replies, which go if these posts are withdrawn."""


async def posts_of_notes(
    service: Service, keys: Collection[str], folders: Sequence[str] = ()
) -> list[PostsInCircle]:
    """Return the posts of some notes and of their headings, also of deleted notes."""

    def chosen(own: OwnPosts) -> list[OwnPost]:
        inside = (key for each in folders for key in own.notes.in_folder(each))
        return own.of_notes({*map(NodeKey, keys), *inside})

    found = []
    for circle in (each for each in service.circles.all() if each.is_active):
        if posts := await service.note_posting.read(circle.records, chosen):
            ids = [each.published.contribution.id.hex() for each in posts]
            titles = [each.title for each in posts]
            replies = responses_to_own_posts(circle.records).replies
            count = sum(replies[each.reference] for each in posts)
            found.append(
                PostsInCircle(circle.id.hex(), circle.name, ids, titles, count)
            )
    return found
