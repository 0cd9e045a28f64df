"""The steps that share a folder, or preview what others would get."""

from functools import partial

from bench.sweep.scene import SweepScene
from bench.sweep.timing import SweepStep, bulk_step
from bench.sweep.vaults import SMALL_FOLDER, SMALL_NOTES
from tests.support.daemons.daemons import node_path


class SweptShare:
    """A folder of the vault that is shared for a while."""

    def __init__(self, scene: SweepScene, folder: str, name: str, job: int) -> None:
        self._scene = scene
        self.path = scene.vault.root / folder
        self.space = ""
        """The id of its space, once it is shared."""
        step = partial(bulk_step, job=job, is_needed=True)
        self.share_step = step(f"cli: share {name}", self._share)
        self.unshare_step = step(f"cli: unshare {name}", self._unshare)
        backlinks = partial(
            scene.device.get, node_path(scene.linked_key(), "/backlinks")
        )
        self.backlinks_step = SweepStep(f"api: backlinks, sharing {name}", backlinks)

    def _share(self) -> None:
        device = self._scene.device
        self._notes = device.get("/v1/notes-folders")["items"][0]["notes"]
        flags = "--as", "Ada", "--without-embedded", "--no-relay", "--yes"
        device.run("space", "share", self.path, *flags)
        self.space = device.get("/v1/spaces")["folders"][0]["space"]
        device.wait_until_read(space=self.space)

    def _unshare(self) -> None:
        self._scene.device.run("space", "unshare", self.path)
        self._scene.device.wait_until_read(self._notes)


def preview_steps(scene: SweepScene) -> list[SweepStep]:
    device, circles = scene.device, list[str]()
    small, tenth = f"notes/{SMALL_FOLDER}", f"notes/{scene.vault.tenth_folder}"

    def found_circle() -> None:
        circles.append(device.post("/v1/circles", name="sweep", preset="strict")["id"])

    def post(folder: str) -> None:
        device.post(f"/v1/circles/{circles[0]}/note-posts/preview", folder=folder)

    def share(folder: str) -> None:
        device.post("/v1/spaces/share", path=folder, dry_run=True)

    return [
        SweepStep("api: found a circle", found_circle, times=1, is_needed=True),
        SweepStep(f"api: preview of posting {SMALL_NOTES} notes", partial(post, small)),
        bulk_step("api: preview of posting a tenth", partial(post, tenth)),
        SweepStep(
            f"api: preview of sharing {SMALL_NOTES} notes", partial(share, small)
        ),
        SweepStep("api: preview of sharing a tenth", partial(share, tenth), job=10),
    ]


def small_folder_steps(scene: SweepScene) -> list[SweepStep]:
    folder = SweptShare(scene, SMALL_FOLDER, f"{SMALL_NOTES} notes", job=1)
    return [folder.share_step, folder.backlinks_step, folder.unshare_step]
