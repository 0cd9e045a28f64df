"""A note's file has the bytes that were handed over, whoever made the note."""

import json

import pytest

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import Api, node_path, wait_until
from tests.support.replicas.moved_vaults import save_files

TEXTS = {
    "styles": "---\ndate: 2031-03-16\nmood:\n# a call\ntags: [a, b]\n---\n# Call\nOk\n",
    "title": "---\ntitle: Another name\nup: [[Home]]\n---\nSee [[Home]] #roof\n",
    "windows": "\ufeff---\r\nkind: list\r\n---\r\n- milk\r\n",
    "bare": "---\nkind:   list\n---",
    "invalid": "---\ncreated: {{date}}\n---\nText\n",
    "headings": "# One\n\n# Two\n",
    "twice": "---\na: 1\n---\n---\nb: 2\n---\n",
}
WITH_PROPERTIES = ("styles", "title", "windows")
DAY = "---\ncreated: {{date}}\n---\n[[{{yesterday}}]] {{date+1M:MMMM Do, gggg-ww}}\n"
DAILY = {"enabled": True, "folder": "Days", "format": "DD.MM.YY", "template": "Day"}
VAULT = {
    "Home.md": "---\r\nup:   x\r\n---\r\nHome\r\n",
    "Minutes/05.03.31.md": "The board met.\n",
    "Templates/Day.md": DAY,
    ".obsidian/daily-notes.json": '{"folder": "Diary"}',
    ".obsidian/community-plugins.json": '["periodic-notes"]',
    ".obsidian/plugins/periodic-notes/data.json": json.dumps({"daily": DAILY}),
}


@pytest.fixture(scope="module")
def vault(daemon, folder):
    path = folder / "notes"
    save_files(path, VAULT)
    ask(daemon.api, "/v1/notes-folders", path=str(path), new_thoughts=True)
    wait_until(lambda: daemon.api.get("/v1/notes-folders")["items"][0]["in_step"])
    return path


def ask(api, route, /, **document):
    answer = api.request("POST", route, document)
    assert answer.status < 300, answer
    return answer.document


def check(api, vault, key, text):
    """The file has the text, and so has the route that a mirror reads."""
    assert api.get(node_path(key, "/markdown"))["text"] == text
    file = vault / api.get(node_path(key))["source"]["item"]
    wait_until(lambda: file.exists() and file.read_bytes() == text.encode())


def new_note(api, name, body="", **more):
    return ask(api, "/v1/tree/notes", name=name, body=body, **more)["key"]


@pytest.mark.parametrize("name", TEXTS)
def test_a_new_note_is_the_given_text(daemon, vault, name):
    """Its label and properties are those of a file with that text."""
    key = new_note(daemon.api, f"Made/{name}", TEXTS[name])
    check(daemon.api, vault, key, TEXTS[name])
    save_files(vault, {f"Saved/{name}.md": TEXTS[name]})
    saved = node_path(f"Saved/{name}")
    wait_until(lambda: daemon.api.request("GET", saved).status == 200)
    made, read = daemon.api.get(node_path(key)), daemon.api.get(saved)
    assert (made["label"], made["metadata"]) == (read["label"], read["metadata"])


@pytest.mark.parametrize("name", WITH_PROPERTIES)
@pytest.mark.parametrize("way", ["body", "append", "command"])
def test_front_matter_in_a_body_becomes_properties(daemon, vault, tmp_path, name, way):
    """It is never prose, and never a second front matter."""
    api, text = daemon.api, TEXTS[name]
    if way == "command":
        (tmp_path / "given.md").write_bytes(text.encode())
        done = CommandLine(daemon.home).json(
            "add", "--file", str(tmp_path / "given.md")
        )
        key = done["key"]
    elif way == "body":
        key = new_note(api, f"{way} {name}")
        api.request("PUT", node_path(key, "/body"), content=text.encode())
    else:
        key = new_note(api, f"{way} {name}")
        text = text.lstrip("\ufeff").replace("\r", "")  # an addition has plain lines
        ask_edit = {"edits": [{"op": "append", "text": text}]}
        assert api.request("POST", node_path(key, "/edits"), ask_edit).status == 204
    check(api, vault, key, text)


def test_separate_fields_join_the_front_matter(daemon, vault):
    """Other properties and their lines stay."""
    api, text = daemon.api, "---\nday:  2031-03-16\nmood: 1\n---\nText\n"
    key = new_note(api, "Both", text, metadata={"mood": 2, "sky": "red"})
    check(api, vault, key, "---\nday:  2031-03-16\nmood: 2\nsky: red\n---\nText\n")

    api.request(
        "PUT", node_path(key, "/body"), content=b"---\nsky: blue\nat:\n---\nNew"
    )
    check(api, vault, key, "---\nday:  2031-03-16\nmood: 2\nsky: blue\nat:\n---\nNew")

    thought = ask(api, "/v1/thoughts", text="Why: 1/2?", body=text)["node"]
    assert (thought["label"], thought["metadata"]["mood"]) == ("Why: 1/2?", 1)
    invalid = {"name": "No", "body": TEXTS["invalid"], "metadata": {"a": 1}}
    assert api.request("POST", "/v1/tree/notes", invalid).status == 422


def test_a_second_front_matter_of_a_file_stays_in_its_body(daemon, vault):
    """Reading a body and writing it back changes nothing."""
    key = new_note(daemon.api, "Second", TEXTS["twice"])
    body = daemon.api.request("GET", node_path(key, "/body")).content
    daemon.api.request("PUT", node_path(key, "/body"), content=body + b"More\n")
    check(daemon.api, vault, key, TEXTS["twice"] + "More\n")


def test_a_template_is_filled_first_and_parsed_then(daemon, vault):
    """It adds properties and items with their own lines, and overwrites nothing."""
    api = daemon.api
    form = (
        "---\nstatus: open\ntags: [a, b]\ndue: soon\non: {{date:[]YYYY}}-01-01\n---\n"
    )
    template = new_note(api, "Templates/Form", form + "{{title}} {{yesterday}}\n")
    own = "---\nstatus: done # sure\ntags: [a]\ndue:\n---\nOld\n"
    filled = ask(api, f"/v1/templates/{template}", title="{{date}}")["text"]
    year = filled.partition("on: ")[2][:4]
    assert filled == form.replace("{{date:[]YYYY}}", year) + "{{date}} {{yesterday}}\n"
    joined = f"status: done # sure\ntags: [a, b]\ndue: soon\non: {year}-01-01\n"

    for name, text, expected in (
        ("Empty", "", filled.rpartition("{{date}}")[0]),
        ("Full", own, f"---\n{joined}---\nOld\n"),
    ):
        key = new_note(api, name, text)
        rest = ask(api, node_path(key, "/front-matter"), text=filled)["text"]
        assert rest == "{{date}} {{yesterday}}\n"
        check(api, vault, key, expected)
    invalid = {"text": TEXTS["invalid"]}
    assert api.request("POST", node_path(key, "/front-matter"), invalid).status == 422


def test_a_program_gets_the_daily_note_of_the_person(daemon, vault):
    """It cannot read the template, and reading a day creates nothing."""
    made = ask(daemon.api, "/v1/programs", name="diary", write=True, folders=["Days"])
    program = Api(daemon.api.port, made["token"])
    reading = "/v1/daily-notes?day=2031-03-05"
    assert program.request("GET", reading).status == 404

    key = ask(program, "/v1/daily-notes", day="2031-03-05", languages=["en"])["key"]

    assert program.get(reading)["source"]["item"] == "Days/05.03.31.md"
    text = "---\ncreated: 05.03.31\n---\n[[04.03.31]] April 5th, 2031-14\n"
    check(program, vault, key, text)
    assert program.request("GET", node_path("Templates/Day", "/markdown")).status == 404
    german = ask(daemon.api, "/v1/daily-notes", day="2031-01-31", languages=["de-AT"])
    text = "---\ncreated: 31.01.31\n---\n[[30.01.31]] Februar 28., 2031-09\n"
    check(program, vault, german["key"], text)
