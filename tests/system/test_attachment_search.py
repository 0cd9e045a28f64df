"""The text of an attachment is found wherever its file is, and only so long."""

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import Api, node_path, wait_until
from tests.support.daemons.device_groups import devices
from tests.support.daemons.pdfs import pdf
from tests.support.replicas.remains import in_home

SECRET = "zzqgooseberry"


def found(api, text, **query):
    hits = api.get("/v1/search", q=text, all_words="true", **query)["items"]
    return [(hit["node"]["key"], hit["location"]["page"]) for hit in hits]


def add_vault(api, vault):
    vault.mkdir()
    (vault / "bill.pdf").write_bytes(pdf(3, word=SECRET))
    (vault / "broken.pdf").write_bytes(b"%PDF-1.4 and no more")
    (vault / "list.txt").write_text("filler\n" * 2000 + "Water the rhubarb")
    (vault / "plan.canvas").write_text('{"nodes": [{"id": "a", "text": "mulberry"}]}')
    assert api.request("POST", "/v1/notes-folders", {"path": str(vault)}).status < 300


def test_the_text_follows_its_file_on_two_devices(folder):
    """Through a replacement, the trash and an erasure."""
    with devices(folder, "laptop", "desk") as (laptop, desk):
        add_vault(laptop.api, folder / "vault")
        wait_until(lambda: found(desk.api, f"{SECRET} 2") == [("bill.pdf", 2)])
        wait_until(lambda: found(desk.api, "mulbery") == [("plan.canvas", None)])
        wait_until(lambda: found(desk.api, "rhubarb") == [("list.txt", None)])
        assert (
            f"page 3: {SECRET} 3"
            in CommandLine(desk.home).run("search", SECRET, "3").stdout
        )

        (folder / "vault/list.txt").write_text("Pick the damsons")
        wait_until(lambda: found(desk.api, "damson"))
        assert found(desk.api, "rhubarb") == []

        desk.api.request("DELETE", node_path("bill.pdf"))
        assert found(desk.api, SECRET) == []
        desk.api.request("POST", node_path("bill.pdf", "/restore"))
        wait_until(lambda: found(desk.api, SECRET))

        assert "file_chunk" in in_home(desk.home, SECRET)
        desk.api.request("POST", "/v1/erasures", {"keys": ["bill.pdf"]})
        assert in_home(desk.home, SECRET) == set()
        assert SECRET not in desk.log


def test_the_text_is_rebuilt_and_stays_in_its_scope(daemon, folder):
    """`doctor` names the file that gave none."""
    line = CommandLine(daemon.home)
    add_vault(daemon.api, folder / "papers")
    wait_until(lambda: found(daemon.api, SECRET))
    wait_until(lambda: "broken.pdf (damaged)" in line.run("doctor").stdout)
    daemon.stop()
    line.run("doctor", "--rebuild")
    assert "file_chunk" not in in_home(daemon.home, SECRET)
    api = daemon.start().api
    wait_until(lambda: found(api, SECRET))

    for kind, expected in ("task", []), ("file", [("bill.pdf", 1)]):
        made = api.request("POST", "/v1/programs", {"name": kind, "types": [kind]})
        program = Api(api.port, made.document["token"])
        assert found(program, f'"{SECRET}" file:bill', syntax="operators") == expected


def test_the_text_stays_in_its_space(api, folder):
    """Each space has an index of its own."""
    made = api.request("POST", "/v1/spaces", {"name": "Flat", "member": "Ada"})
    space = made.document["space"]["id"]
    vault = folder / "flat"
    vault.mkdir()
    api.request("POST", f"/v1/notes-folders?space={space}", {"path": str(vault)})
    (vault / "rent.pdf").write_bytes(pdf(1, word="Landlord"))

    wait_until(lambda: found(api, "landlord", space=space))
    assert found(api, "landlord") == []
