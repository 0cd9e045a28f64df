"""The second circle of the demonstration: people post their notes, and read others'."""

from collections.abc import Mapping
from functools import partial
from pathlib import Path
from typing import Final

from daemon.client import Document
from daemon.demo.looking import circle_of
from daemon.demo.study_notes import MISTAKE, PARENTS, STUDY_NOTES, UNPOSTED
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
    _correct_mistake(founder, laptops[MISTAKE[0]], circle)
    return circle


def _correct_mistake(reader: DemoDevice, author: DemoDevice, circle: str) -> None:
    """Let a reader point out a mistake, and the author correct it and answer."""
    (name, title, wrong, right), route = MISTAKE, f"/v1/circles/{circle}"
    posts = reader.client.get(f"{route}/posts", {"q": title})["items"]
    key = next(e["key"] for e in posts if (e["alias"], e["title"]) == (name, title))
    replies = f"{route}/posts/{key}/replies"
    doubt = f"> {wrong}\n\nWith your formula I get 2,950 m. Should that be km?"
    reader.client.call("POST", replies, {"text": doubt})
    file = _vault(author) / f"{title}.md"
    file.write_text(file.read_text("utf-8").replace(wrong, right), "utf-8")
    _post(name, author, circle)
    author.client.call(
        "POST", replies, {"text": "Yes, thank you! I have corrected it."}
    )

    def has_arrived() -> bool:
        post = reader.client.get(f"{route}/posts/{key}")
        return right in (post["text"] or "") and post["replies"] > 1

    wait_for(has_arrived, "the corrected post")


def _vault(laptop: DemoDevice) -> Path:
    return laptop.home.with_name(f"{laptop.home.name}-notes") / _SOURCE


def _add_vault(person: str, laptop: DemoDevice) -> None:
    vault = _vault(laptop)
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
