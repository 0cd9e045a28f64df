"""Erasing by the API of a real daemon."""

from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.device_groups import devices, wait_in_step
from tests.support.replicas.remains import in_home
from tests.support.replicas.replicas import scratch_folder

SECRET = "zzqtextsecret"


def erase(daemon, **content):
    answer = daemon.api.request("POST", "/v1/erasures", content)
    assert answer.status == 200, answer
    return {each["key"]: each["reason"] for each in answer.document["items"]}


def held_files(daemon):
    files = daemon.api.get("/v1/files")["items"]
    return sum(each["received"] == each["size"] for each in files)


def keys(daemon, **query):
    return {each["key"] for each in daemon.api.get("/v1/nodes", **query)["items"]}


def test_a_note_goes_with_its_file_and_what_only_it_had():
    """Shared attachments and placeholders stay; another device can bring it back."""
    with scratch_folder() as folder, devices(folder, "laptop", "desk") as both:
        laptop, desk = both
        vault = folder / "vault"
        vault.mkdir()
        text = f"{SECRET} [[Mine]] [[Ours]] ![[mine.png]] ![[ours.png]]\n"
        (vault / "Bank.md").write_text(text)
        (vault / "Other.md").write_text("[[Ours]] ![[ours.png]]\n")
        for name in ("mine.png", "ours.png"):
            (vault / name).write_text(name)
        laptop.api.request("POST", "/v1/notes-folders", {"path": str(vault)})
        concerned = {"Bank": "named", "mine.png": "attachment"}
        wait_until(lambda: {"Bank", "Mine", "mine.png", "ours.png"} <= keys(desk))
        wait_until(lambda: erase(laptop, keys=["Bank"], dry_run=True) == concerned)
        wait_in_step(*both)
        wait_until(lambda: held_files(desk) == 2)

        assert erase(laptop, keys=["Bank"]) == concerned

        assert keys(laptop) == {"Other", "Ours", "ours.png"}
        assert {each.name for each in vault.glob("[!.]*")} == {"Other.md", "ours.png"}
        assert in_home(laptop.home, SECRET) == set()
        wait_in_step(*both)
        assert desk.api.get("/v1/status")["pending_erasures"] == 2
        desk.api.request("POST", "/v1/erasures/pending", {"keep": True})
        wait_until(lambda: {"Bank.md", "mine.png"} <= {e.name for e in vault.iterdir()})
        assert (vault / "Bank.md").read_text() == text
        assert (vault / "mine.png").read_text() == "mine.png"


def test_the_trash_is_erased_on_request_and_at_once_on_another_device():
    """Visible nodes stay."""
    with scratch_folder() as folder, devices(folder, "laptop", "desk") as both:
        laptop, desk = both
        laptop.api.put_node("a", SECRET)
        laptop.api.put_node("b")
        laptop.api.request("DELETE", node_path("a"))
        wait_in_step(*both)

        assert erase(laptop, trash=True) == {"a": "trash"}

        wait_until(lambda: desk.api.get("/v1/erasures")["count"] == 1)
        assert (keys(desk), keys(desk, trash="true")) == ({"b"}, set())
        assert in_home(desk.home, SECRET)
        desk.api.request("POST", "/v1/erasures/pending", {"keep": False})
        assert in_home(desk.home, SECRET) == in_home(laptop.home, SECRET) == set()
