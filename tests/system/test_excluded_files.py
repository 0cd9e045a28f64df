"""The files that an Obsidian vault excludes rank last, and still sync."""

import json

import pytest

from tests.support.daemons.daemons import (
    Daemon,
    environment,
    make_home,
    node_path,
    wait_until,
)
from tests.system.test_programs import add_program

FILTERS = ["archive/", r"/\.old\.md$/", "/(/"]
OLD = ["Archive/Quince", "Archive/Quince jam", "Archive/2020/Quinces", "Quince.old"]
NEW = ["Jam", "Garden/Archive/Trees", "Shopping"]


@pytest.fixture(scope="module")
def vault(tmp_path_factory):
    root = tmp_path_factory.mktemp("vault")
    texts = dict.fromkeys(OLD, "- [ ] Cook quince jam.")
    texts |= {each: f"- [ ] Buy sugar for quince jam, {each}." for each in NEW}
    for name, text in texts.items():
        (root / name).parent.mkdir(exist_ok=True, parents=True)
        (root / f"{name}.md").write_text(text)
    (root / ".obsidian").mkdir()
    (root / ".obsidian/app.json").write_text(json.dumps({"userIgnoreFilters": FILTERS}))
    return root


@pytest.fixture(scope="module")
def api(vault, tmp_path_factory):
    home = tmp_path_factory.mktemp("excluding") / "home"
    make_home(home)
    daemon = Daemon(home, variables=environment(FRACTALITY_EMBEDDINGS="true"))
    try:
        api = daemon.start("--peer-port", "0", "--no-discovery").api
        api.request("POST", "/v1/notes-folders", {"path": str(vault)})
        wait_until(lambda: len(api.get("/v1/nodes")["items"]) == len(OLD + NEW))
        wait_until(lambda: api.get("/v1/status")["embeddings"]["queued"] == 0, 240)
        yield api
    finally:
        daemon.stop()


def names(items):
    return [each["node"]["source"]["item"].removesuffix(".md") for each in items]


def all_pages(api, **query):
    pages = [api.get("/v1/search", **query)]
    while pages[-1]["next"]:
        assert len(pages[-1]["items"]) == query["limit"]
        pages.append(api.get("/v1/search", **query, cursor=pages[-1]["next"]))
    assert pages[-1]["items"]
    return [each for page in pages for each in page["items"]]


def assert_old_last(found, new=NEW):
    assert (sorted(found[: len(new)]), sorted(found[len(new) :])) == (
        sorted(new),
        sorted(OLD),
    )


@pytest.mark.parametrize("limit", [1, 2, 3, 7, 20])
@pytest.mark.parametrize(
    ("mode", "words"),
    [
        *((mode, "quince jam") for mode in ("text", "hybrid", "vector")),
        ("text", 'task-todo:""'),
        ("hybrid", "quince /jam/"),
    ],
)
def test_excluded_files_are_found_last(api, mode, words, limit):
    """Each page is full, no note is lost or repeated, and scores never rise."""
    asked = {"q": words, "mode": mode, "syntax": "operators", "threshold": 0.1}
    hits = all_pages(api, **asked, limit=limit, wait=30)

    assert_old_last(names(hits))
    scores = [each["score"] for each in hits]
    assert scores == sorted(scores, reverse=True)


def test_a_program_gets_the_same_order(api):
    """Its scope does not hide the vault's settings from the ranking."""
    program, _ = add_program(api, "finder", types=["note"])
    assert_old_last(names(all_pages(program, q="quince", mode="text", limit=2)))


@pytest.mark.parametrize(
    ("route", "query"),
    [
        ("/resonant", {"threshold": 0}),
        ("/completions", {"q": "quince"}),
        ("/completions", {}),
    ],
)
def test_excluded_files_are_suggested_last(api, route, query):
    """They also give way where the limit leaves room for only a few."""
    api.request("POST", node_path("Archive/Quince", "/pulse"), {"energy": 9})
    path = node_path("Jam", route)

    assert_old_last(names(api.get(path, **query)["items"]), NEW[1:])
    assert {*names(api.get(path, **query, limit=2)["items"])} == {*NEW[1:]}


def test_a_change_of_the_settings_applies(api, vault):
    """Without filters, the note with the name comes first again."""
    (vault / ".obsidian/app.json").write_text("{}")

    def first():
        return names(api.get("/v1/search", q="quince", mode="text")["items"])[0]

    wait_until(lambda: first() == "Archive/Quince")
