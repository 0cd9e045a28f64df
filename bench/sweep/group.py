"""The steps of a group: a second person joins a shared folder, and edits all of it."""

from functools import partial
from typing import Any, Final

from bench.folder_sync.files import notes_in
from bench.sweep.assistant import SweptAssistant
from bench.sweep.browser import SweptApp
from bench.sweep.device import PATIENCE_SECONDS, SweptDevice
from bench.sweep.scene import SweepScene
from bench.sweep.sharing import SweptShare
from bench.sweep.timing import SweepStep, bulk_step, write_step
from tests.support.daemons.daemons import node_path, wait_until

_COMMENT: Final = "\n> [!comment]\n> - **Ben** (2027-01-08): Is {} right, @Ada?\n"
_MOST_REVERTED: Final = 2000


class _Group:
    """Ada, whose device is the one that is swept, and Ben."""

    def __init__(self, scene: SweepScene, folder: SweptShare) -> None:
        self._scene = scene
        self._ada = scene.device
        self._folder = folder
        self._bens_vault = scene.work / "notes of Ben"
        self._bens_folder = self._bens_vault / "shared"

    def get(self, route: str) -> Any:
        """Send a GET to Ada's device, about the shared space."""
        return self._ada.get(route, space=self._folder.space)

    def post(self, route: str, /, **document: object) -> Any:
        return self._ada.ask("POST", route, document, space=self._folder.space)

    def start_ben(self) -> None:
        self._ben = SweptDevice(self._scene.work / "home of Ben")
        self._ben.start()
        self._scene.started.callback(self._ben.stop)
        self._bens_vault.mkdir()
        self._ben.run("folder", "add", self._bens_vault, "--source", "notes")

    def join(self) -> None:
        space, port = self._folder.space, self._ada.daemon.peer_port
        code = self._ada.post(f"/v1/spaces/{space}/invitations", member="Ben")["code"]
        place = "--at", f"127.0.0.1:{port}", "--folder", self._bens_folder
        self._ben.run("space", "join", code, *place, "--yes")
        self._ben.wait_until_read(len(notes_in(self._folder.path)), space=space)

    def edit_all(self) -> None:
        """Let Ben add a line to each note, and wait until Ada has them all."""
        line = b"\nBen was here.\n"
        for note in notes_in(self._bens_folder):
            note.write_bytes(note.read_bytes() + line)
        notes = notes_in(self._folder.path)
        wait_until(
            lambda: all(line.strip() in each.read_bytes() for each in notes),
            PATIENCE_SECONDS,
        )

    def comment(self) -> None:
        """Let Ben mention Ada in a comment, and wait until her file has it."""
        comment = _COMMENT.format(next(self._scene.numbers)).encode()
        bens, adas = notes_in(self._bens_folder)[0], notes_in(self._folder.path)[0]
        bens.write_bytes(bens.read_bytes() + comment)
        wait_until(lambda: comment.splitlines()[-1] in adas.read_bytes())

    def list_changes(self) -> None:
        """Keep Ada's list of changes for the following steps."""
        unseen = self.get("/v1/unseen")
        self._position = unseen["position"]
        self.keys = [each["key"] for each in unseen["items"]]

    def preview_revert(self, notes: int = _MOST_REVERTED) -> None:
        chosen = {"keys": self.keys[:notes], "position": self._position}
        self.post("/v1/reverts", member="Ben", dry_run=True, **chosen)

    def mark_seen(self) -> None:
        self.post("/v1/seen", position=self._position)

    def make_duplicate(self) -> None:
        """Let Ada take a note out, while Ben moves it out and back in, offline."""
        # A folder's index note would make the job grow: each link needs a placeholder.
        adas = min(notes_in(self._folder.path), key=lambda each: each.stat().st_size)
        bens = self._bens_folder / adas.relative_to(self._folder.path)
        self._ben.post("/v1/sync", paused=True, all_spaces=True)
        for device, note, target in (
            (self._ada, adas, self._scene.vault.root),
            (self._ben, bens, self._bens_vault),
            (self._ben, self._bens_vault / bens.name, self._bens_folder),
        ):
            device.post("/v1/spaces/move", paths=[str(note)], to=str(target))
        self._ben.post("/v1/sync", paused=False, all_spaces=True)
        wait_until(self.duplicates)

    def duplicates(self) -> Any:
        return self._ada.get("/v1/duplicates")["items"]

    def settle_duplicate(self) -> None:
        sides = {
            side: {"space": note["space"], "key": note["key"]}
            for side, note in self.duplicates()[0].items()
        }
        self._ada.post("/v1/duplicates", keep="first", **sides)


def steps(scene: SweepScene) -> list[SweepStep]:
    folder = SweptShare(scene, scene.vault.tenth_folder, "a tenth", job=10)
    group, app, ada = _Group(scene, folder), SweptApp(scene), scene.device
    needed = partial(bulk_step, is_needed=True)
    return [
        folder.share_step,
        folder.backlinks_step,
        needed("cli: a member joins", group.join, before=group.start_ben),
        needed("file: a member edits a tenth", group.edit_all),
        needed("file: a member comments", group.comment, job=1),
        SweepStep("api: changes", group.list_changes, job=10, is_needed=True),
        *_reading_steps(scene, group),
        *_web_steps(app, group, folder),
        SweepStep("api: mark as seen", group.mark_seen, times=1),
        write_step("cli: log --mark-seen", partial(ada.run, "log", "--mark-seen")),
        needed(
            "api: moves that leave a duplicate",
            group.make_duplicate,
            job=1,
            before=app.close,
        ),
        SweepStep("api: duplicates", group.duplicates),
        SweepStep("api: status, with a duplicate", partial(ada.get, "/v1/status")),
        write_step("api: settle a duplicate", group.settle_duplicate, times=1),
        folder.unshare_step,
    ]


def _reading_steps(scene: SweepScene, group: _Group) -> list[SweepStep]:
    ada, assistant = scene.device, SweptAssistant(scene)

    def compare() -> None:
        group.get(node_path(group.keys[0]).replace("/nodes/", "/unseen/"))

    def find_related() -> None:
        group.get(node_path(group.keys[0], "/related"))

    steps = [
        SweepStep("api: changes, one difference", compare),
        SweepStep("api: preview of reverting a note", partial(group.preview_revert, 1)),
        SweepStep("api: preview of reverting a tenth", group.preview_revert, job=10),
        SweepStep("cli: log --new", partial(ada.run, "log", "--new"), job=10),
        assistant.start_step("mcp: start, in a group"),
        SweepStep("mcp: unseen_changes", assistant.tool("unseen_changes")),
    ]
    if ada.has_model:
        personal = partial(ada.get, node_path(scene.linked_key(), "/related"))
        steps += [
            SweepStep("api: related across spaces, a personal note", personal),
            SweepStep("api: related across spaces, a shared note", find_related),
        ]
    return steps


def _web_steps(app: SweptApp, group: _Group, folder: SweptShare) -> list[SweepStep]:
    show_changes = partial(app.go, "changes", shows=".changes-row")

    def list_changes() -> None:
        app.go_home()
        show_changes()

    def select_all() -> None:
        list_changes()
        app.click_button("Select all")

    def compare() -> object:
        return app.click(app.page.locator(".changes-row > button").first, "dialog ins")

    def open_comment() -> None:
        app.open_shared_note(folder.space, group.keys[0])

    preview = partial(app.click_button, "selected…", "dialog del")
    reply = partial(app.click_button, "Reply")
    return [
        SweepStep(
            "web: load in a group", app.reload, app.open, times=1, is_needed=True
        ),
        SweepStep("web: changes", show_changes, app.go_home, job=10),
        SweepStep("web: changes, one difference", compare, list_changes),
        SweepStep("web: preview of reverting a tenth", preview, select_all, job=10),
        write_step("web: reply to a comment", reply, open_comment),
    ]
