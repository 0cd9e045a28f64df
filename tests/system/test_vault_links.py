"""A vault with shared folders is one vault for its owner, and for nobody else."""

import re

import pytest

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import (
    FAULT_IN_LOG,
    Api,
    Daemon,
    environment,
    make_home,
    node_path,
    wait_until,
)
from tests.support.daemons.device_groups import start
from tests.support.daemons.households import (
    household,
    run,
    save,
    share,
    vault,
    wait_calm,
)
from tests.support.daemons.phone import APP, ScriptedPhone
from tests.support.daemons.spaces import in_space, new_space

FILES = {
    "Diary.md": "Ask about [[Roof#Price]] soon. ![[tile.png]]\n",
    "Code.md": "`[[Roof]]`\n",
    "Fields.md": '---\nabout: "[[The top]]"\n---\n',
    "Plan.md": "mine\n",
    "deep/er/List.md": "mine\n",
    "deep/Ways.md": "[[Gate]] [[Home/Gate|it]] [a](../Home/Gate.md) `[[Gate]]`\n",
    "Week.md": "[[shed-2027]] [[deep/shed-2027]]\n",
    "deep/shed-2027.md": "# A new shed\nplanks\n",
    "deep/fence-1.md": "# A fence\n",
    "Bills.md": "mine\n",
    "Trip.md": "[[Tent]] [[Stove]]\n",
    "deep/er/Tent.md": "mine\n",
    "deep/er/Stove.md": "mine\n",
    "Shop.md": "[[List]] [[er/List]] [[Rules]] [[Draft]]\n",
    "deep/er/Draft.md": "mine\n",
    "Home/Roof.md": "---\naliases: [The top]\n---\n[[Diary]] [[Plan]] [[Bills]]\n",
    "Home/Plan.md": "ours\n",
    "Home/List.md": "See [[Home/Roof]].\n",
    "Home/Gate.md": "ours\n",
    "Home/tile.png": "picture",
    "Town/Club/Rules.md": "Mind the [[Roof]] and the [[Gate]].\n",
}


class Owner:
    """A computer whose vault has two shared folders."""

    def __init__(self, daemon):
        self.daemon = daemon
        self.spaces = {
            "": daemon.api.space()["id"],
            **{f"{path}/": share(daemon, path) for path in ("Home", "Town/Club")},
        }

    def locate(self, path):
        """Return the id of the space that has a file of the vault, and its key."""
        folder = max((e for e in self.spaces if path.startswith(e)), key=len)
        nodes = in_space(self.daemon, self.spaces[folder]).get("/v1/nodes", limit=100)
        item = path.removeprefix(folder)
        (key,) = (
            e["key"] for e in nodes["items"] if e.get("source", {}).get("item") == item
        )
        return self.spaces[folder], key

    def get(self, path, route, **query):
        space, key = self.locate(path)
        return in_space(self.daemon, space).get(node_path(key, route), **query)

    def post(self, path, route, body):
        space, key = self.locate(path)
        answer = in_space(self.daemon, space).request(
            "POST", node_path(key, route), body
        )
        assert answer.status == 200, answer
        return answer.document

    def meant(self, path, name):
        found = self.get(path, "/meant", name=name)
        other = found.get("elsewhere")
        if other is not None:
            return other["space"], other["key"]
        return found["key"] and (self.locate(path)[0], found["key"])

    def backlinks(self, path):
        found, own = self.get(path, "/backlinks"), self.locate(path)[0]
        groups = [{**found, "space": own}, *found["elsewhere"]]
        return {(e["space"], x["node"]["key"]) for e in groups for x in e["items"]}

    def text(self, path):
        wait_calm(self.daemon)
        return (vault(self.daemon) / path).read_text()


@pytest.fixture(scope="module")
def owner(folder):
    make_home(folder / "home")
    daemon = Daemon(folder / "home", variables=environment(FRACTALITY_PHONE_APP=APP))
    vault(daemon).mkdir(parents=True)
    save(start(daemon), FILES)
    run(daemon, "folder", "add", vault(daemon), "--source", "notes")
    made = Owner(daemon)
    wait_calm(daemon)
    yield made
    assert daemon.stop() == 0
    assert not re.search(FAULT_IN_LOG, daemon.log)


def test_a_link_means_what_it_means_on_disk(owner):
    """In each direction, by name, alias and path, and also among namesakes."""
    for writer, name, target in (
        ("Diary.md", "roof#Price", "Home/Roof.md"),
        ("Diary.md", "The top", "Home/Roof.md"),
        ("Diary.md", "tile.png", "Home/tile.png"),
        ("Diary.md", "List", "Home/List.md"),
        ("deep/Ways.md", "List", "deep/er/List.md"),
        ("deep/Ways.md", "../Home/Gate.md", "Home/Gate.md"),
        ("Home/Roof.md", "../Diary.md", "Diary.md"),
        ("Home/Roof.md", "Plan", "Plan.md"),
        ("Home/Roof.md", "Plan.md", "Home/Plan.md"),
        ("Home/Roof.md", "/Gate", "Home/Gate.md"),
        ("Home/List.md", "Home/Roof", "Home/Roof.md"),
        ("Town/Club/Rules.md", "Roof", "Home/Roof.md"),
    ):
        assert owner.meant(writer, name) == owner.locate(target), (writer, name)
    assert owner.meant("Diary.md", "Town/Roof") is None


def test_backlinks_come_from_the_whole_vault(owner):
    """But not from code, nor from a link that means a namesake."""
    writers = "Diary.md", "Fields.md", "Home/List.md", "Town/Club/Rules.md"
    assert owner.backlinks("Home/Roof.md") == {*map(owner.locate, writers)}
    assert owner.backlinks("Plan.md") == {owner.locate("Home/Roof.md")}
    assert owner.backlinks("Home/Plan.md") == set()
    personal = owner.get("Home/Roof.md", "/backlinks")["elsewhere"][0]
    assert personal["items"][0]["mention"]["before"] == "Ask about "


def test_a_shared_text_gets_the_names_of_other_spaces_apart(owner):
    """Its members would read them, so a client must be able to warn."""
    offered = owner.get("Diary.md", "/completions", q="Plan")
    assert "Home/Plan" in [each["name"] for each in offered["elsewhere"]]
    offered = owner.get("Home/Roof.md", "/completions", q="Diary")
    assert (offered["elsewhere"], offered["unshared"][0]["name"]) == ([], "Diary")
    assert owner.get("Home/Roof.md", "/completions")["unshared"] == []


async def test_a_program_or_a_phone_gets_nothing_of_a_space_that_it_lacks(owner):
    """Neither links nor backlinks, the folder's place, or where a deleted note went."""
    api, home = owner.daemon.api, owner.spaces["Home/"]
    questions = (
        node_path("Diary", "/meant?name=Roof"),
        node_path("Plan", "/backlinks"),
        "/v1/spaces",
        "/v1/nodes?trash=true",
    )
    token = api.request("POST", "/v1/programs", {"name": "reader"}).document["token"]
    program = Api(api.port, token)
    assert program.get("/v1/nodes", trash="true")["items"]
    assert not any(home in str(program.request("GET", e).document) for e in questions)

    async def tells(link):
        answers = [await link.request("GET", each) for each in questions]
        assert {each.status for each in answers} == {200}
        assert owner.spaces["Town/Club/"] not in str([e.document for e in answers])
        return [home in str(each.document) for each in answers]

    async with (await ScriptedPhone.paired(api)).linked() as link:
        assert not any(await tells(link))
        run(owner.daemon, "phone", "allow", home)
        assert all(await tells(link))
    said = CommandLine(owner.daemon.home).run("list", "--trash").output
    assert "moved to a shared space" in said


def test_a_rename_changes_personal_links_and_no_shared_text(owner):
    """An undo changes them back. A shared link still leads its owner to the note."""
    home = in_space(owner.daemon, owner.spaces["Home/"])
    renamed = "[[Door]] [[Home/Door|it]] [a](../Home/Door.md) `[[Gate]]`\n"
    assert owner.post("Home/Gate.md", "/relabel", {"label": "Door"})["texts"] == 1
    assert owner.text("deep/Ways.md") == renamed
    assert owner.text("Town/Club/Rules.md") == FILES["Town/Club/Rules.md"]
    assert owner.meant("Town/Club/Rules.md", "Gate") == owner.locate("Home/Door.md")

    wish = {"paths": ["Home/Door"], "to": "Home/yard"}
    assert home.request("POST", "/v1/tree/move", wish).document["texts"] == 1
    assert owner.text("deep/Ways.md") == renamed.replace("Home/", "Home/yard/")
    home.request("POST", "/v1/undo", {"step": home.get("/v1/undo")["step"]})
    assert owner.text("deep/Ways.md") == renamed

    owner.post("Bills.md", "/relabel", {"label": "Secret debts"})
    assert owner.text("Home/Roof.md") == FILES["Home/Roof.md"]
    assert owner.meant("Home/Roof.md", "Bills") == owner.locate("Secret debts.md")
    assert b"Secret" not in home.export()


def test_a_personal_rename_takes_no_link_from_a_shared_note_nor_gives_it_one(owner):
    """Each link keeps its note while personal ones get and lose shared names."""
    owner.post("deep/er/List.md", "/relabel", {"label": "Errands"})
    assert owner.text("Shop.md") == "[[List]] [[er/Errands]] [[Rules]] [[Draft]]\n"
    for path, name, text in (
        ("deep/er/Draft", "List", "[[er/Errands]] [[Rules]] [[deep/er/List]]"),
        ("Code", "Rules", "[[er/Errands]] [[Town/Club/Rules]] [[deep/er/List]]"),
    ):
        wish = {"paths": [f"notes/{path}"], "name": name}
        assert owner.daemon.api.request("POST", "/v1/tree/move", wish).status == 200
        assert owner.text("Shop.md") == f"[[List]] {text}\n"


def test_a_new_shared_note_takes_no_personal_link(owner):
    """Its path is shorter than that of the personal namesake."""
    home = in_space(owner.daemon, owner.spaces["Home/"])

    home.request("POST", "/v1/tree/notes", {"name": "Tent", "folder": "Home"})
    home.request("POST", "/v1/thoughts", {"text": "Stove", "place": {}})

    assert owner.text("Trip.md") == "[[deep/er/Tent]] [[deep/er/Stove]]\n"
    assert owner.meant("Trip.md", "Stove") == owner.locate("Home/Stove.md")


def test_no_way_to_a_new_note_takes_a_link_from_another_space():
    """Also if only its folder gives it a path."""
    with household() as house:
        ada = house.first("ada")
        others = "deep/er/Lamp", "Home/old/Rope", "Home/old/2031-05-06"
        save(ada, {f"{each}.md": "old\n" for each in others})
        save(ada, {"Kit.md": "[[Lamp]] [[Rope]] [[2031-05-06]]"})
        run(ada, "folder", "add", vault(ada), "--with-new-thoughts")
        home = share(ada, "Home")
        wait_calm(ada)

        run(ada, "add", "Lamp", "--space", home)
        ada.api.put_node("Rope", "Rope")
        ada.api.request("POST", "/v1/daily-notes", {"day": "2031-05-06"})

        kept = " ".join(f"[[{each}]]" for each in others)
        wait_until(lambda: (vault(ada) / "Kit.md").read_text() == kept)


def test_a_moved_note_keeps_its_file_name(owner):
    """There and back, and also in a space that has no folder."""
    root = vault(owner.daemon)
    owner.post("deep/shed-2027.md", "/move", {"to": owner.spaces["Home/"]})
    wait_until((root / "Home/shed-2027.md").exists)
    assert owner.text("Week.md") == "[[shed-2027]] [[Home/shed-2027]]\n"
    assert b"deep" not in in_space(owner.daemon, owner.spaces["Home/"]).export()

    owner.post("Home/shed-2027.md", "/move", {"to": owner.spaces[""]})
    wait_until((root / "shed-2027.md").exists)
    assert owner.text("Week.md") == "[[shed-2027]] [[shed-2027]]\n"
    assert owner.text("shed-2027.md") == FILES["deep/shed-2027.md"]

    bare = new_space(owner.daemon, "bare")
    key = owner.post("deep/fence-1.md", "/move", {"to": bare})["key"]
    assert in_space(owner.daemon, bare).get("/v1/nodes/fence-1")["key"] == key
