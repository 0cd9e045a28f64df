"""Finds the posts of notes in all circles, before the notes are deleted or erased."""

from collections.abc import Collection, Sequence

import msgspec

from crdt.ids import NodeKey
from daemon.api.service import Service
from daemon.circles.publishing.own_posts import OwnPost, OwnPosts


class PostsInCircle(msgspec.Struct, frozen=True):
    """Posts of this person, which members can read until they are withdrawn."""

    circle: str
    circle_name: str
    ids: list[str]
    titles: list[str]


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
            found.append(PostsInCircle(circle.id.hex(), circle.name, ids, titles))
    return found
