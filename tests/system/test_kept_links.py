"""A link keeps its target, and a new note gets the name that a person would give it."""

import io
import random
import re
import tarfile
from functools import partial

import pytest

from crdt.graph.records import MINOR_TYPES
from daemon.formats.markdown.links import MarkdownLink
from daemon.formats.markdown.note_index import NoteIndex
from tests.support.daemons.daemons import node_path, serving, wait_until
from tests.support.replicas.app_exports import packed
from tests.support.replicas.moved_vaults import read_files, save_files
from tests.support.replicas.replicas import scratch_folder

NAMES = ("Todo", "todo", "TODO", "Todo 1", "Größe", "gro\u0308ße", "Why?")
FOLDERS = ("", "a/", "a/b/")
LINK = re.compile(r"\[\[([^|\]]+)\|(link \d+)\]\]")
MARK = re.compile(r"note \d+")


class Person:
    """Does what the web app does, with or without a vault."""

    def __init__(self, daemon, vault):
        self.api, self.vault = daemon.api, vault

    def ask(self, method, path, **document):
        answer = self.api.request(method, path, document or None)
        assert answer.status < 300, answer
        return answer.document if answer.content else None

    def add_vault(self, files):
        self.vault.mkdir()
        save_files(self.vault, files)
        document = {"path": str(self.vault), "new_thoughts": True}
        assert self.api.request("POST", "/v1/notes-folders", document).status < 300
        self.rest()

    def rest(self):
        """Wait for the files, unless the folder asks about its last deleted one."""
        folders = partial(self.api.get, "/v1/notes-folders")
        wait_until(lambda: all(e["in_step"] or e["gone"] for e in folders()["items"]))

    def new_note(self, name, body=""):
        note = self.ask("POST", "/v1/thoughts", text=name, body=body, place={})
        return note["node"]["key"]

    def batch(self, *commands):
        assert self.api.batch(commands).lines[-1]["failed"] == 0

    def take_in(self, name, files):
        query = {"format": "markdown", "file": name, "place": f"/{name}"}
        answer = self.api.request(
            "POST", "/v1/import", query=query, content=packed(files)
        )
        assert answer.lines[-1]["done"], answer

    def texts(self):
        nodes = self.api.get("/v1/nodes", limit=1000)["items"]
        keys = [each["key"] for each in nodes if each["type"] not in MINOR_TYPES]
        bodies = (self.api.request("GET", node_path(key, "/body")) for key in keys)
        return {key: e.content.decode() for key, e in zip(keys, bodies, strict=True)}

    def meant(self, key, name):
        return self.api.get(node_path(key, "/meant"), name=name)["key"]

    def exported(self):
        with tarfile.open(fileobj=io.BytesIO(self.api.export("markdown"))) as archive:
            files = (each for each in archive if not each.name.startswith("."))
            return {e.name: archive.extractfile(e).read().decode() for e in files}

    def wait_files(self, *paths):
        wait_until(lambda: sorted(read_files(self.vault) or ()) == sorted(paths))
        return read_files(self.vault)


@pytest.fixture
def person():
    with scratch_folder() as folder, serving(folder / "home") as daemon:
        yield Person(daemon, folder / "notes")


def targets_in_graph(person):
    """Return the marks in the note to which each link leads."""
    texts = person.texts()
    return {
        link: {*MARK.findall(texts.get(person.meant(key, name), ""))}
        for key, text in texts.items()
        for name, link in LINK.findall(text)
    }


def targets_in_files(files):
    """Return the same for a folder that Obsidian opens."""
    index = NoteIndex()
    for path in files:
        index.add(path.removesuffix(".md"), path)
    return {
        link: {
            *MARK.findall(
                files.get(
                    index.resolve(MarkdownLink(name, is_relative=False), path), ""
                )
            )
        }
        for path, text in files.items()
        for name, link in LINK.findall(text)
    }


class Story:
    """Random acts with few names, so that they clash."""

    def __init__(self, person, seed):
        self.person, self.dice = person, random.Random(seed)
        self.count, self.trash = 0, []

    def text(self):
        self.count += 3
        names = self.dice.choices((*NAMES, "a/Todo"), k=2)
        links = (f"[[{e}|link {self.count + at}]]\n\n" for at, e in enumerate(names))
        return "".join(links) + f"note {self.count}\n"

    def files(self):
        names = self.dice.sample(("Todo", "Größe", "Todo 1"), 2)
        return {f"{self.dice.choice(FOLDERS)}{e}.md": self.text() for e in names}

    def act(self):
        person, dice = self.person, self.dice
        keys = sorted(person.texts().items(), key=lambda each: MARK.findall(each[1]))
        keys = [key for key, _ in keys]
        match act := dice.choice(
            ("new", "new", "import", "delete", "restore", "merge")
        ):
            case "import":
                person.take_in(f"export {self.count}", self.files())
            case "delete" if keys:
                self.trash.append(dice.choice(keys))
                person.batch({"op": "delete_node", "key": self.trash[-1]})
            case "restore" if self.trash and dice.random() < 0.5:
                person.batch({"op": "restore_node", "key": self.trash.pop()})
            case "restore" if self.trash:
                person.ask("POST", node_path(self.trash.pop(), "/restore"))
            case "merge" if len(keys) > 1:
                key, into = dice.sample(keys, 2)
                person.batch({"op": "merge_node", "key": key, "into": into})
            case _:
                person.new_note(dice.choice(NAMES), self.text())
        return act


@pytest.mark.parametrize("has_vault", [False, True])
@pytest.mark.parametrize("seed", [0, 1, 3, 4, 6])
def test_no_act_changes_where_a_link_leads(person, seed, has_vault):
    """Only a deletion may, if it takes the target. An export has the same links."""
    story = Story(person, seed)
    if has_vault:
        person.add_vault(story.files())
    before = targets_in_graph(person)
    for step in range(14):
        act = story.act()
        person.rest()
        after = targets_in_graph(person)
        marks = {*MARK.findall("".join(person.texts().values()))}
        for link, target in after.items():
            assert before.get(link, set()) & marks <= target, (step, act, link)
        before = after

    files = person.exported()
    exported = targets_in_files(files)
    assert [
        link for link, target in before.items() if not target <= exported[link]
    ] == []
    assert [path for path in files if "~" in path] == []


def test_two_imports_keep_their_pictures_in_an_export(person):
    """The smaller one gets a folder, and comes back with its text as it was."""
    text = "![](assets/image.png) ![[image.png]]\n"
    person.take_in("Farm", {"Barn.md": text, "assets/image.png": "barn", "C.md": "c"})
    person.take_in(
        "Sea", {"boats/Red.md": "![[image.png]]\n", "assets/image.png": "sea"}
    )
    before = person.texts()

    files = person.exported()
    archive = person.api.export("markdown")

    assert files == {
        "Barn.md": text,
        "C.md": "c",
        "assets/image.png": "barn",
        "Sea/boats/Red.md": "![[Sea/assets/image.png]]\n",
        "Sea/assets/image.png": "sea",
    }
    with scratch_folder() as folder, serving(folder / "home") as other:
        query = {"format": "markdown"}
        other.api.request("POST", "/v1/import", query=query, content=archive)
        assert Person(other, None).texts() == before


def test_a_link_by_a_file_name_keeps_its_target_among_namesakes(person):
    """Only one of the notes can be `Why.md`."""
    for number in range(2):
        person.new_note("Why?", f"[[Why|link {number}]]\n\nnote {number}\n")

    exported = targets_in_files(person.exported())

    assert exported == {"link 0": {"note 0"}, "link 1": {"note 1"}}


def test_a_restored_note_has_its_links_before_a_namesake_comes(person):
    """Of two notes without a file, a link keeps the one to which it has an edge."""
    old = person.new_note("Why?", "old")
    person.ask("DELETE", node_path(old))
    day = person.new_note("Day", "[[Why?]]")

    person.batch({"op": "restore_node", "key": old})
    person.new_note("Why?", "new")

    assert person.meant(day, "Why?") == old


@pytest.mark.parametrize("way", ["new", "restored"])
def test_a_nearer_namesake_takes_no_link_of_a_note_or_a_card(person, way):
    """The person has chosen its folder, so it keeps its name."""
    card = '{"nodes":[{"id":"1","type":"text","text":"[[%s]]"}],"edges":[]}'
    files = {"a/b/Todo.md": "old", "Day.md": "[[Todo]]", "Wall.canvas": card % "Todo"}
    person.add_vault(files | ({"Todo.md": "new"} if way == "restored" else {}))

    if way == "new":
        person.ask("POST", "/v1/tree/notes", name="Todo", folder="notes", body="new")
    else:
        person.ask("DELETE", node_path("Todo"))
        person.wait_files(*files)
        person.ask("POST", node_path("Todo", "/restore"))

    kept = {"Day.md": "[[a/b/Todo]]", "Wall.canvas": card % "a/b/Todo"}
    wait_until(lambda: read_files(person.vault) == files | kept | {"Todo.md": "new"})


def test_a_taken_name_is_numbered_in_any_spelling(person):
    """A typed `.md` is no part of the name."""
    person.add_vault({"Barn.md": "old"})

    keys = [
        person.new_note(each) for each in ("Barn", "barn", "Report.md", "Why?", "Why?")
    ]
    person.ask("POST", "/v1/thoughts", text="Report")

    names = "Barn", "Barn 1", "barn 2", "Report", "Report 1", "Why", "Why 1"
    person.wait_files(*(f"{each}.md" for each in names))
    labels = [person.api.get(node_path(each))["label"] for each in keys]
    assert labels == ["Barn 1", "barn 2", "Report", "Why?", "Why?"]


@pytest.mark.parametrize("way", ["route", "batch"])
def test_a_restored_note_gets_the_other_name(person, way):
    """The note that has its name now keeps that, and its links."""
    person.add_vault({"Agenda.md": "old", "Day.md": "[[Agenda]]"})
    person.ask("DELETE", node_path("Agenda"))
    person.wait_files("Day.md")
    new = person.new_note("Agenda", "new")

    if way == "route":
        person.ask("POST", node_path("Agenda", "/restore"))
    else:
        person.batch({"op": "restore_node", "key": "Agenda"})

    files = person.wait_files("Agenda.md", "Agenda 1.md", "Day.md")
    assert files == {"Agenda.md": "new", "Agenda 1.md": "old", "Day.md": "[[Agenda]]"}
    assert person.meant("Day", "Agenda") == new


def test_an_import_replaces_no_note_in_the_trash(person):
    """Its note of the same path gets another key."""
    person.take_in("Farm", {"Todo.md": "milk"})
    person.ask("DELETE", node_path("Todo"))

    person.take_in("Sea", {"Todo.md": "fish"})
    person.ask("POST", node_path("Todo", "/restore"))

    assert person.texts() == {"Todo": "milk", "Sea/Todo": "fish"}


def test_a_merge_rewrites_links_and_keeps_both_values(person):
    """Lists are joined; two values of a property are a conflict."""
    person.add_vault(
        {
            "A.md": "---\nst: open\ntags: [x]\n---\na\n",
            "old/B.md": "---\nst: done\ntags: [y]\n---\n![](tea.png)\n",
            "old/tea.png": "tea",
            "C.md": "[[B#Part]] [b](old/B.md)\n",
        }
    )

    person.batch({"op": "merge_node", "key": "old/B", "into": "A"})

    texts = person.texts()
    assert texts["C"] == "[[A#Part]] [b](A.md)\n"
    assert "![](old/tea.png)" in texts["A"]
    assert person.api.get(node_path("A"))["metadata"] == {
        "st": "open",
        "tags": ["x", "y"],
    }
    (copy,) = texts.keys() - {"A", "C"}
    assert person.api.get(node_path(copy))["metadata"]["st"] == "done"
    assert len(person.api.get("/v1/conflicts")["items"]) == 1


@pytest.mark.parametrize(
    ("label", "name"),
    [("What should I learn?", "What should I learn"), ("Barn", "Barn 1")],
)
def test_a_file_follows_a_title_that_cannot_be_its_name(person, label, name):
    """That is how a new mind map gets its name."""
    person.add_vault({"Barn.md": "[[Central topic]]"})
    key = person.new_note("Central topic")

    person.ask("POST", node_path(key, "/relabel"), label=label)

    person.wait_files("Barn.md", f"{name}.md")
    assert person.texts()["Barn"] == f"[[{name}|{label}]]"
    assert person.api.get(node_path(key))["label"] == label


def test_notes_of_notion_have_plain_names(person):
    """Links follow, also from the index, and to the second page of one title."""
    one, two, plan = "1" * 32, "2" * 32, "3" * 32
    links = f"[a](Plan%20{plan}/Todo%20{one}.md) [b](Plan%20{plan}/Todo%20{two}.md)"
    files = {
        f"Plan {plan}.md": f"# Plan\n\n{links} ![](Plan%20{plan}/a.png)\n",
        f"Plan {plan}/Todo {two}.md": f"# Todo\n\n[up](../Plan%20{plan}.md) two\n",
        f"Plan {plan}/Todo {one}.md": "# Todo\n\none\n",
        f"Plan {plan}/a.png": "picture",
        "index.md": f"[Plan](Plan%20{plan}.md)\n",
        "index.html": f'<a href="./Plan%20{plan}.md">Plan</a>',
    }

    person.take_in("Notion", files)

    links = "[a](Plan/Todo.md) [b](Plan/Todo%201.md)"
    assert person.exported() == {
        "Plan.md": f"# Plan\n\n{links} ![](Plan/a.png)\n",
        "index.html": '<a href="./Plan.md">Plan</a>',
        "Plan/Todo.md": "# Todo\n\none\n",
        "Plan/Todo 1.md": "# Todo\n\n[up](../Plan.md) two\n",
        "Plan/a.png": "picture",
        "index.md": "[Plan](Plan.md)\n",
    }
