"""The second circle of the demonstration: people post their notes, and read others'."""

from collections.abc import Mapping
from functools import partial
from typing import Final

from daemon.client import Document
from daemon.demo.looking import circle_of
from daemon.demo.study_notes import PARENTS, STUDY_NOTES, UNPOSTED
from daemon.demo.town import DemoDevice, wait_for

STUDY_GROUP: Final = "Astronomy course"
_SOURCE: Final = "Astronomy"


def found_study_group(laptops: Mapping[str, DemoDevice]) -> str:
    """Give each person a vault, and post it; return the id of the circle.

    Raises `StuckError` if the first person does not get all posts in time.
    """
    (name, founder), *others = laptops.items()
    made = founder.client.call(
        "POST", "/v1/circles", {"name": STUDY_GROUP, "alias": name}
    )
    circle = str(made["id"])
    for person, laptop in laptops.items():
        _add_vault(person, laptop)
    for person, laptop in others:
        invite = founder.client.call("POST", f"/v1/circles/{circle}/invites", {})
        ticket = {"ticket": invite["ticket"], "alias": person}
        laptop.client.call("POST", "/v1/circles/join", ticket)
    count = sum(_post(person, laptop, circle) for person, laptop in laptops.items())

    def has_all() -> bool:
        counts = circle_of(founder.client, circle)["counts"]
        topics = founder.client.get(f"/v1/circles/{circle}/topics")
        posts = (post for each in topics["items"] for post in each["posts"])
        is_read = all(post["excerpt"] for post in posts) and not topics["pending"]
        return bool(counts["contributions"] == count and is_read)

    wait_for(has_all, "the notes of the study group to be compared")
    return circle


def _add_vault(person: str, laptop: DemoDevice) -> None:
    vault = laptop.home.with_name(f"{laptop.home.name}-notes") / _SOURCE
    vault.mkdir(parents=True)
    for title, text in STUDY_NOTES[person].items():
        front = f'---\nup: "[[{PARENTS[title]}]]"\n---\n' if title in PARENTS else ""
        (vault / f"{title}.md").write_text(f"{front}{text}\n", encoding="utf-8")
    laptop.client.call(
        "POST", "/v1/notes-folders", {"path": str(vault), "source": _SOURCE}
    )


def _post(person: str, laptop: DemoDevice, circle: str) -> int:
    route = f"/v1/circles/{circle}/note-posts"
    laptop.client.call("POST", "/v1/sync", {"wait": True})
    rows = wait_for(partial(_preview, person, laptop, route), f"the notes of {person}")
    items = [
        {name: each[name] for name in ("key", "title", "excerpt", "whole")}
        for each in rows
        if (person, each["title"]) not in UNPOSTED
    ]
    consent = {"with_excerpts": True, "with_whole_notes": True}
    laptop.client.call("POST", route, {"items": items, "folders": [_SOURCE], **consent})
    return len(items)


def _preview(person: str, laptop: DemoDevice, route: str) -> list[Document]:
    asked = {"folder": _SOURCE, "whole": True}
    rows = laptop.client.call("POST", f"{route}/preview", asked)["items"]
    return [*rows] if len(rows) == len(STUDY_NOTES[person]) else []
