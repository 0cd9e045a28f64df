"""A search for tasks lists each of them by date, and each can be ticked."""

from typing import Any

import pytest

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import Api, Daemon, node_path

NOTES = {
    "Lab/Plan": "---\nstate: open\n---\n#work\n\n- [ ] @lead undated\n"
    "- [ ] @lead **late** 📅 2027-03-01\n- [x] @lead done\n"
    "- [ ] early [[2027-01-02]]\n",
    "Home/Roof": "Slates.\n\n- [ ] @lead middle [due:: 2027-02-01]\n",
    "Home/Code": "```\n- [ ] @lead in code\n```\n",
}
FOUND = {
    'task-todo:""': "early middle late undated",
    'task-todo:"@lead"': "middle late undated",
    "task:(lead -late)": "middle undated done",
    'task-done:""': "done",
    "task-todo:early OR task-done:lead": "early done",
    "task-todo:lead tag:work [state:open]": "late undated",
    "task-todo:lead -path:Lab": "middle",
    "task-todo:lead slates": "middle",
    'task-todo:"" -task:done': "middle",
    "match-case:task:Late": "",
}


@pytest.fixture(scope="module")
def vault(daemon: Daemon, tmp_path_factory: pytest.TempPathFactory) -> Api:
    """Import the notes."""
    root = tmp_path_factory.mktemp("tasks") / "vault"
    for name, text in NOTES.items():
        path = root / f"{name}.md"
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, "utf-8")
    CommandLine(daemon.home).run("import", str(root))
    return daemon.api


def names(answer: Any) -> str:
    """Return the word that names each task."""
    return " ".join(e["text"].removeprefix("@lead").split()[0] for e in answer["items"])


def tick(api: Api, task: Any, *, done: bool = True) -> int:
    """Return the status of the answer."""
    path = node_path(task["node"]["key"], "/tasks")
    return api.request("POST", path, {"id": task["id"], "done": done}).status


def test_every_matching_task_is_listed_by_date(vault: Api) -> None:
    """Other operators and words choose the notes; pages continue the order."""
    first = vault.get("/v1/tasks", limit=3)
    rest = vault.get("/v1/tasks", limit=3, cursor=first["next"])

    assert {q: names(vault.get("/v1/tasks", q=q)) for q in FOUND} == FOUND
    assert (names(first), names(rest)) == ("early middle late", "undated")
    assert (rest["next"], first["items"][0]["due"]) == (None, "2027-01-02")
    assert names(vault.get("/v1/tasks", folder="Home")) == "middle"


@pytest.mark.parametrize("q", ["slates", "tag:work OR task:x", "-task:x", "task:"])
def test_other_queries_are_left_to_the_search_for_notes(vault: Api, q: str) -> None:
    """They can match a note without any task."""
    answer = vault.get("/v1/tasks", q=q)

    assert (answer["is_task_search"], answer["items"]) == (False, [])


def test_the_list_follows_ticks_and_edits(vault: Api) -> None:
    """A note that had no task is read again, and a tick keeps an edit made since."""
    body, query = node_path("chores", "/body"), "task-todo:sweep"
    vault.put_node("chores")
    vault.request("PUT", body, content=b"sweep")
    assert vault.get("/v1/tasks", q=query)["items"] == []
    vault.request("PUT", body, content=b"- [ ] sweep\n- [ ] sweep\n")
    first, second = vault.get("/v1/tasks", q=query)["items"]
    vault.request("PUT", body, content=b"- [ ] sweep\n- [ ] sweep\n\nLater.")

    assert tick(vault, second) == 204
    assert vault.request("GET", body).content == b"- [ ] sweep\n- [x] sweep\n\nLater."
    assert vault.get("/v1/tasks", q=query)["items"] == [first]
    vault.request("PUT", body, content=b"- [x] sweep\n")
    assert tick(vault, first, done=False) == 409
    vault.request("DELETE", node_path("chores"))
    assert vault.get("/v1/tasks", q="task:sweep")["items"] == []


def test_a_program_sees_and_ticks_only_in_its_folder(vault: Api) -> None:
    """And ticking needs the right to replace text."""

    def program(name: str, **rights: bool) -> Api:
        asked = {"name": name, "folders": ["vault/Home"], "write": True, **rights}
        token = vault.request("POST", "/v1/programs", asked).document["token"]
        return Api(vault.port, token)

    editor, appender = program("editor", replace=True), program("adder", replace=False)
    outside, inside, *_ = vault.get("/v1/tasks")["items"]

    assert names(editor.get("/v1/tasks", q='task:""')) == "middle"
    assert (tick(editor, outside), tick(appender, inside)) == (404, 403)
    assert (tick(editor, inside), tick(editor, inside, done=False)) == (204, 204)


@pytest.mark.usefixtures("vault")
def test_the_command_lists_tasks(daemon: Daemon) -> None:
    """Scripts get them only if they ask."""
    line, query = CommandLine(daemon.home), ("--syntax", "operators", "task:lead")

    assert line.run("search", *query).stdout.splitlines() == [
        "1  [ ] @lead middle [due:: 2027-02-01]  Home/Roof:3",
        "2  [ ] @lead late 📅 2027-03-01  Lab/Plan:4",
        "2  [ ] @lead undated  Lab/Plan:3",
        "2  [x] @lead done  Lab/Plan:5",
    ]
    assert ["found_by" in e for e in line.json("search", *query)["items"]] == [True] * 2
    assert names(line.json("search", "--tasks", "task-done:lead")) == "done"
