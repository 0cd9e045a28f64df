"""The steps that only read, through the API and the commands."""

from functools import partial

from bench.sweep.device import SweptDevice
from bench.sweep.scene import SweepScene
from bench.sweep.timing import SweepStep, bulk_step
from tests.support.daemons.daemons import node_path


def api_steps(scene: SweepScene) -> list[SweepStep]:
    device, vault, tag = scene.device, scene.vault, scene.largest_tag()
    short, long, linked = scene.short_key(), scene.long_key(), scene.linked_key()
    largest = _tree_place(device, vault.largest_folder)

    def get(name: str, route: str, job: int = 1, /, **query: object) -> SweepStep:
        return SweepStep(f"api: {name}", partial(device.get, route, **query), job=job)

    def search(name: str, text: str, syntax: str, mode: str = "text") -> SweepStep:
        return get(f"search, {name}", "/v1/search", q=text, syntax=syntax, mode=mode)

    steps = [
        get("status", "/v1/status"),
        get("what needs attention", "/v1/attention"),
        get("spaces", "/v1/spaces"),
        get("list", "/v1/nodes"),
        get("list, latest first", "/v1/nodes", order="updated", written="true"),
        get("list by energy", "/v1/nodes", order="energy", written="true"),
        get("show", node_path(short)),
        get("show the long note", node_path(long, "/markdown")),
        get("find by title", "/v1/named", name="Mill 7"),
        get("find by a mistyped title", "/v1/named", name="Mil 7x"),
        search("a word", vault.word, "words"),
        search("the commonest word", vault.common_word, "words"),
        search("a phrase and -word", f'"the {vault.word}" -mill', "operators"),
        search("tag:", f"tag:{tag}", "operators"),
        search("task-todo:", "task-todo:ask", "operators"),
        search("[property]", "[aliases:zzz]", "operators"),
        search("path:", "path:Mill", "operators"),
        search("-word alone", f"-{vault.common_word}", "operators"),
        get("tasks", "/v1/tasks"),
        get("tasks of one person", "/v1/tasks", q="task-todo:/@Ben/"),
        get("tags", "/v1/tree", tree="tag"),
        get("notes of the largest tag", "/v1/tree", tree="tag", below=f"tag:{tag}"),
        get("tree, top", "/v1/tree"),
        get("tree, a page of the largest folder", "/v1/tree", below=largest),
        get("all folders", "/v1/tree/folders"),
        get("backlinks of a short note", node_path(short, "/backlinks")),
        get("backlinks of the most linked", node_path(linked, "/backlinks")),
        get("neighbours, depth 2", node_path(linked, "/neighbours"), depth=2),
        get("link completion", node_path(short, "/completions"), q=vault.word[:2]),
        get("history", node_path(short, "/history")),
        get("templates", "/v1/templates"),
        get("attachments", "/v1/files"),
        get("trends", "/v1/patterns", window="7d"),
        get("graph view, places", "/v1/land", 10),
        get("graph view, links", "/v1/land/links", 10),
        get("graph view, names", "/v1/land/names"),
    ]
    if device.has_model:
        question = "how to plan a week of work"
        steps += [
            search("meaning", question, "words", "vector"),
            search("words and meaning", question, "words", "hybrid"),
            get("related", node_path(short, "/related")),
            get("regions", "/v1/regions", 10),
        ]
    return steps


def command_steps(scene: SweepScene) -> list[SweepStep]:
    device, short, linked = scene.device, scene.short_key(), scene.linked_key()

    def run(name: str, *words: str, job: int = 1) -> SweepStep:
        return SweepStep(f"cli: {name}", partial(device.run, *words), job=job)

    plain = "--version", "status", "list", "log", "folder list", "files"
    steps = [
        *(run(each, *each.split()) for each in plain),
        run("today, with all notes new", "today", job=10),
        run("list --all", "list", "--all", job=10),
        run("show", "show", "Mill 7"),
        run("show the long note", "show", scene.long_key()),
        run("show the most linked", "show", linked),
        run("search", "search", scene.vault.word),
        run("search, tasks", "search", "--syntax", "operators", "task-todo:/@Ben/"),
        run("tag", "tag", scene.largest_tag()),
        run("neighbours", "neighbours", linked),
        run("history", "history", short),
        bulk_step("cli: doctor", partial(device.run, "doctor", statuses=(0, 1))),
    ]
    if device.has_model:
        steps.append(run("related", "resonant", short))
    return steps


def _tree_place(device: SweptDevice, folder: str) -> str:
    """Return the value of `below` that lists a folder."""
    below = ""
    for name in ("notes", *folder.split("/")):
        rows = device.get("/v1/tree", below=below, limit=1000)["items"]
        below = next((each["below"] for each in rows if each["name"] == name), below)
    return below
