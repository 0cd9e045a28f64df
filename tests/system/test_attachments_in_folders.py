"""A transfer folder that is complete has the attachments, too."""

import random

from tests.compat.programs import ask, keep, rest
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import devices, start
from transport.file_sync.plan import MAX_LEFT_BYTES

PDF = random.Random(1).randbytes(5_000_000)


def reported(daemon):
    (folder,) = daemon.api.get("/v1/folders")["items"]
    return folder


def test_a_new_attachment_outlives_its_laptop(tmp_path):
    """One trip of the stick brings it. A file that has no room there is named."""
    here, there, stick = (tmp_path / each for each in ("here", "there", "stick"))
    stick.mkdir()
    with devices(tmp_path, "laptop", "desk") as (laptop, desk):
        for daemon, root in (laptop, here), (desk, there):
            keep(daemon, root)
            ask(daemon, "POST", "/v1/folders", {"path": str(stick)})
        rest(laptop, desk)
        assert desk.stop() == 0

        (here / "offer.pdf").write_bytes(PDF)
        ask(laptop, "POST", "/v1/sync", {"wait": True})
        wait_until(lambda: reported(laptop)["complete"])
        laptop.kill()

        start(desk)
        wait_until((there / "offer.pdf").exists)
        assert (there / "offer.pdf").read_bytes() == PDF

        (there / "film.mp4").write_bytes(bytes(MAX_LEFT_BYTES + 1))
        wait_until(lambda: "no room for 1 of" in (reported(desk)["cause"] or ""))
        assert not reported(desk)["complete"]
