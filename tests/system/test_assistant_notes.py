"""An assistant keeps a vault by MCP."""

import json
import re
from datetime import date

import pytest
from mcp import Client, StdioServerParameters
from mcp.server.mcpserver.exceptions import ToolError

from daemon.programs.mcp_server import GraphTools, make_server
from daemon.programs.pages import PAGE_BYTES
from fractality_client import GraphClient
from fractality_client.connection import ProblemError
from tests.support.daemons.daemons import PROGRAM, environment, node_path, wait_until
from tests.support.daemons.pdfs import pdf
from tests.support.replicas.moved_vaults import save_files

MILL = (
    "---\r\ntags:  [house]\r\n---\r\n## Tasks\r\n- [ ] Buy slates\r\n- [ ] Call Ben\r\n"
    "\r\n## Notes\r\nIt still turns."
)
VAULT = {
    "Projects/Mill.md": MILL,
    "Garden/Beans.md": "Sow in May.\n",
    "Garden/Index.md": "The garden.\n",
    "Private/Index.md": "Secret.\n",
    "Bare.md": "---\nkind: list\n---",
    "Templates/Day.md": "---\nday: '{{date}}'\n---\n# {{title}}, {{date:dddd D}}\n",
    ".obsidian/daily-notes.json": json.dumps(
        {"folder": "Days", "format": "DD.MM.YYYY", "template": "Templates/Day"}
    ),
}


@pytest.fixture(scope="module")
def vault(daemon, folder):
    path = folder / "notes"
    save_files(path, VAULT)
    daemon.api.request("POST", "/v1/notes-folders", {"path": str(path)})
    wait_until(lambda: daemon.api.get("/v1/notes-folders")["items"][0]["in_step"])
    return path


def opener(daemon, name, **rights):
    made = daemon.api.request("POST", "/v1/programs", {"name": name, **rights})
    return lambda: GraphClient.of_home(daemon.home, made.document["token"])


def data(told):
    return json.loads(told.partition("\n")[2])


def targets(api, key):
    return {each["to"] for each in api.get("/v1/edges", **{"from": key})["items"]}


def written(file):
    wait_until(file.exists)
    return file.read_text()


async def test_three_calls_change_two_lines(daemon, vault):
    """It finds a note, ticks a task and adds a line. The rest of the file stays."""
    opener(daemon, "keeper", write=True, replace=True, folders=["notes/Projects"])
    arguments = ["--home", str(daemon.home), "mcp", "keeper"]
    server = StdioServerParameters(
        command=str(PROGRAM), args=arguments, env=environment()
    )
    async with Client(server) as client:

        async def call(tool, **given):
            result = await client.call_tool(tool, given)
            assert not result.is_error, result.content
            return data(result.content[0].text)

        (hit,) = await call("search", text="slates", by="words")
        await call("replace_text", key=hit["path"], old="[ ] Buy", new="[x] Buy")
        await call("append_text", key=hit["key"], text="- [ ] Pay", heading="Tasks")

    file = vault / "Projects/Mill.md"
    wait_until(lambda: b"Pay" in file.read_bytes())
    after = MILL.replace("[ ] Buy", "[x] Buy").replace("Ben", "Ben\r\n- [ ] Pay")
    assert file.read_bytes() == after.encode()


async def test_the_tool_list_follows_the_rights(daemon, vault):
    """A tool that is not listed is refused, too."""

    async def listed(name, **rights):
        async with Client(make_server(opener(daemon, name, **rights), "0")) as client:
            edit = {"key": "Beans", "old": "absent", "new": ""}
            told = (await client.call_tool("replace_text", edit)).content[0].text
            assert ("not in the text" in told) == ("replace" in rights)
            return {each.name for each in (await client.list_tools()).tools}

    reading = await listed("a")
    adding = await listed("b", write=True)
    everything = await listed("c", write=True, replace=True, matches=True)

    assert reading >= {"search", "read_thought", "list_folder", "daily_note"}
    writing = {"add_thought", "link_thoughts", "append_text", "create_note"}
    assert adding - reading == {*writing, "set_property"}
    assert everything - adding == {"replace_text", "circle_matches"}


def test_notes_are_found_by_path_or_title(daemon, vault):
    """An unclear name is refused with the choices, but none from outside the scope."""
    tools = GraphTools(opener(daemon, "reader"))
    gardener = GraphTools(opener(daemon, "gardener", folders=["notes/Garden"]))

    for name in ("Garden/Beans.md", "notes/Garden/Beans", "beans"):
        assert data(tools.read_thought(name))["path"] == "notes/Garden/Beans.md"
    files = data(tools.list_folder("garden/"))["files"]
    assert {"notes/Garden/Beans.md", "notes/Garden/Index.md"} <= {
        e["path"] for e in files
    }
    with pytest.raises(ToolError, match=r"(?s)Several notes.*notes/Private/Index\.md"):
        tools.read_thought("Index")
    with pytest.raises(ToolError, match=r"(?s)There is no note.*\"Beans\""):
        tools.read_thought("Beens")
    assert data(gardener.read_thought("Index"))["text"] == "The garden.\n"
    folders = data(gardener.list_folder("notes"))["folders"]
    assert [each["path"] for each in folders] == ["notes/Garden"]
    with pytest.raises(ToolError, match="no such folder"):
        gardener.list_folder("Private")


def test_a_new_note_has_its_file_links_and_tags(daemon, api, vault):
    """Its front matter becomes properties, and a second one does not replace it."""
    tools = GraphTools(opener(daemon, "author", write=True))
    text = "---\nsown: 3\n---\nBeside the [[Beans]]. #plant\n"

    key = data(tools.create_note("Garden/Beds/Peas.md", text))["key"]

    with pytest.raises(ToolError):
        tools.create_note("notes/Garden/Beds/Peas", "Other")
    assert written(vault / "Garden/Beds/Peas.md") == text
    assert targets(api, key) == {"Garden/Beans", "tag:plant"}
    assert api.get(node_path(key))["metadata"] == {"sown": 3}


def test_a_first_line_leaves_the_properties_whole(daemon, vault):
    """The file ended with the `---` of its front matter."""
    GraphTools(opener(daemon, "lister", write=True)).append_text("Bare", "- milk")

    wait_until(lambda: "milk" in written(vault / "Bare.md"))
    assert written(vault / "Bare.md") == "---\nkind: list\n---\n- milk"


def test_a_new_thought_has_its_links_and_tags(daemon, api, vault):
    """Those of its label count, too."""
    tools = GraphTools(opener(daemon, "thinker", write=True))
    for thought in (("Soup", "Of [[Beans]] #food"), ("Soup of [[Beans]] #food",)):
        key = data(tools.add_thought(*thought))["key"]
        assert targets(api, key) == {"Garden/Beans", "tag:food"}


def test_the_daily_note_follows_the_vault(daemon, vault):
    """It gets the vault's name and template once. A reader opens it, but makes none."""
    tools = GraphTools(opener(daemon, "diarist", write=True))
    reader, day = GraphTools(opener(daemon, "guest")), date(2026, 3, 5)
    for read in (reader.daily_note, tools.read_daily_note):
        with pytest.raises(ToolError, match="no daily note"):
            read(day)

    made = data(tools.daily_note(day))

    assert made["text"] == "# 05.03.2026, Thursday 5\n"
    assert made["metadata"] == {"day": "2026-03-05"}
    assert written(vault / "Days/05.03.2026.md").endswith(made["text"])
    tools.append_text(made["path"], "Rain.")
    assert data(reader.daily_note(day))["text"] == made["text"] + "Rain.\n"


def add_files(daemon, vault, files):
    save_files(vault, files)
    asked = {"names": [f"notes/{path}" for path in files]}
    wait_until(
        lambda: all(daemon.api.request("POST", "/v1/titles", asked).document["keys"])
    )


@pytest.mark.parametrize(
    ("name", "path", "text"),
    [("Inbox", "Inbox.md", "New\n"), ("Tray", "Desk/Tray.md", "# To sort\n")],
)
def test_a_title_never_means_a_note_that_had_it_before(daemon, vault, name, path, text):
    """The name is refused, and each key that a tool returns leads to its own note."""
    tools = GraphTools(opener(daemon, name.lower(), write=True))
    old = f"{name} 2025.md"
    add_files(daemon, vault, {f"{name}.md": f"zzq{name} one\ntwo\nthree\n"})
    moving = {"paths": [f"notes/{name}.md"], "name": f"{name} 2025"}
    daemon.api.request("POST", "/v1/tree/move", moving)
    wait_until(lambda: (vault / old).exists() and not (vault / f"{name}.md").exists())
    assert data(tools.read_thought(name))["key"] == name
    add_files(daemon, vault, {path: text})

    with pytest.raises(ToolError, match="Several notes") as refused:
        tools.append_text(name, "Lost")

    (hit,) = data(tools.search(f"zzq{name}", by="words"))
    assert data(tools.append_text(hit["key"], "Found"))["path"] == f"notes/{old}"
    choices = data(str(refused.value))["notes"]
    listed = data(tools.list_folder("notes"))["files"]
    for each in (*choices, *listed, *data(tools.recent_thoughts(5))):
        assert data(tools.read_thought(each["key"]))["path"] == each["path"]
    assert written(vault / path) == text


def test_a_new_folder_is_made_in_one_that_is_spelled_otherwise(daemon, vault):
    """The existing part of the path keeps its case."""
    tools = GraphTools(opener(daemon, "speller", write=True))

    for path in ("garden/New/x.md", "Notes/GARDEN/new/Deep/y.md"):
        assert data(tools.create_note(path))["path"].startswith("notes/Garden/New/")


def test_a_property_changes_only_its_lines(daemon, api, vault):
    """With `write` a program adds properties; changing one needs `replace`."""
    front = "---\r\n# mine\r\nstatus:   open\r\nsize: [1,  2]\r\n"
    add_files(daemon, vault, {"Shed.md": f"{front}---\r\nText"})
    adding = GraphTools(opener(daemon, "adder", write=True))
    keeping = GraphTools(opener(daemon, "setter", replace=True))

    def has(lines):
        wait_until(lambda: (vault / "Shed.md").read_bytes() == f"{lines}Text".encode())

    for _ in range(2):
        adding.set_property("Shed", "rooms", 2)
    for change in ({"value": "done"}, {"remove": True}):
        with pytest.raises(ToolError, match="--replace"):
            adding.set_property("Shed", "status", **change)
    with pytest.raises(ToolError, match="exactly one"):
        keeping.set_property("Shed", "status")
    with pytest.raises(ToolError):
        keeping.set_property("Shed", ".fractality/origin", remove=True)
    has(f"{front}rooms: 2\r\n---\r\n")
    keeping.set_property("Shed", "status", "done")
    keeping.set_property("Shed", "rooms", remove=True)
    has(front.replace("open", "done") + "---\r\n")
    keeping.set_property("Shed", "tags", items=["wood"])
    keeping.set_property("Shed", "near", "[[Beans]]")
    wait_until(lambda: targets(api, "Shed") == {"tag:wood", "Garden/Beans"})


def test_the_text_of_a_pdf_is_read_within_the_scope(daemon, vault):
    """Its pages are marked. A file without a text says why."""
    (vault / "Private/bill.pdf").write_bytes(pdf(2, word="slate"))
    (vault / "Private/torn.pdf").write_bytes(b"%PDF-1.4 and no more")
    tools = GraphTools(opener(daemon, "clerk"))
    wait_until(lambda: daemon.api.get("/v1/named", name="bill.pdf")["keys"])
    wait_until(lambda: daemon.api.get("/v1/named", name="torn.pdf")["keys"])

    wait_until(lambda: data(tools.read_thought("bill.pdf"))["text"])

    read = data(tools.read_thought("bill.pdf"))
    assert re.fullmatch(r"(?s)\[Page 1].*slate 1.*\[Page 2].*slate 2.*", read["text"])
    wait_until(lambda: data(tools.read_thought("torn.pdf"))["text_note"] == "damaged")
    outsider = opener(daemon, "outsider", folders=["notes/Garden"])()
    with pytest.raises(ProblemError, match="There is no note"):
        outsider.call("GET", node_path(read["key"], "/file-text"))


def test_pages_are_limited_by_bytes_and_leave_nothing_out(daemon, api, vault):
    """Three bytes for a character count, and six for an escape."""
    tools = GraphTools(opener(daemon, "pager"))
    text, metadata = '水车"\x01' * 20_000, {"long": "水" * 20_000}
    api.put_node("long", metadata=metadata)
    api.request("PUT", node_path("long", "/body"), content=text.encode())
    names = [f"Many/{'水' * 60} {each}.md" for each in range(150)]
    add_files(daemon, vault, dict.fromkeys(names, "x"))
    for each in range(30):
        api.put_node(f"wide{each}", "zzqwide " + "水" * 1300)
        api.put_edge("long", f"wide{each}")

    def pages(tool, marker):
        start = 0
        while start is not None:
            told = tool(start)
            assert len(told.encode()) < PAGE_BYTES + 500
            yield (page := data(told))
            start = (page[-1] if isinstance(page, list) else page).get(marker)

    def read(part):
        every = pages(
            lambda at: tools.read_thought("long", at, part), "text_goes_on_at"
        )
        return "".join(each["text"] for each in every)

    assert (read("text"), json.loads(read("metadata"))) == (text, metadata)
    listed = pages(lambda at: tools.list_folder("Many", at), "list_goes_on_at")
    paths = [each["path"] for page in listed for each in page["files"]]
    assert paths == [f"notes/{each}" for each in names]
    for tool, marker in (
        (lambda at: tools.links("long", at), "links_go_on_at"),
        (lambda at: tools.search("zzqwide", "words", 30, offset=at), "hits_go_on_at"),
        (lambda at: tools.recent_thoughts(30 - at, at), "list_goes_on_at"),
    ):
        assert sum(map(len, pages(tool, marker))) == 30
