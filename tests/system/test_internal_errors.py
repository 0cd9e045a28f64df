"""An unexpected error ends only its connection, transfer, request or folder cycle."""

import random

from tests.compat.programs import ask, keep, rest
from tests.support.daemons.daemons import Daemon, environment, make_home, wait_until
from tests.support.daemons.device_groups import pair, start
from tests.support.daemons.failing_program import PROGRAM, SECRET

IN_GIVER = (
    "daemon.sync.devices.sync_port:ReplicaOfPeer.note_acknowledged",
    "daemon.attachments.exchange:FileExchange._tell_all",
    "daemon.attachments.exchange:FileExchange._give",
    "daemon.attachments.pipes:GivingPipe.use",
    "daemon.sync.transfer_folders.exchange:FolderExchange.step",
    "crdt.read_model.graph_reader:GraphReader.minor_nodes",
)
IN_TAKER = (
    "daemon.sync.connections.calling:Dialler.call",
    "transport.links.switchboard:Switchboard._bind",
    "daemon.attachments.exchange:FileExchange._stored_pieces",
    "daemon.attachments.file_store:FileStore.keep",
    "daemon.attachments.file_store:FileStore.finish",
    "daemon.notes.folders.notes_disk:NotesDisk.place",
)


def failing(home, names):
    variables = environment(FAILING=" ".join(names))
    return start(Daemon(home, variables=variables, program=PROGRAM, is_forked=False))


def test_each_error_is_logged_shown_and_tried_again(tmp_path):
    """A note and a photo arrive although twelve steps of their way fail once."""
    photo = random.Random(1).randbytes(4_000_000)
    here, there, stick = (tmp_path / each for each in ("here", "there", "stick"))
    for each in here, stick:
        each.mkdir()
    (here / "Trip.md").write_text("![[photo.jpg]]\n")
    (here / "photo.jpg").write_bytes(photo)
    make_home(tmp_path / "laptop")
    daemons = [giver := failing(tmp_path / "laptop", IN_GIVER)]
    try:
        assert giver.api.request("GET", "/v1/status").status == 500
        keep(giver, here)
        ask(giver, "POST", "/v1/folders", {"path": str(stick)})
        pair(giver, tmp_path / "desk")
        daemons.append(taker := failing(tmp_path / "desk", IN_TAKER))
        wait_until(lambda: taker.api.space()["nodes"])
        keep(taker, there)

        wait_until((there / "photo.jpg").exists)
        rest(giver, taker)

        assert (there / "photo.jpg").read_bytes() == photo
        assert (there / "Trip.md").read_text() == "![[photo.jpg]]\n"
        wait_until(lambda: giver.api.get("/v1/folders")["items"][0]["complete"])
        for daemon, names in (giver, IN_GIVER), (taker, IN_TAKER):
            causes = [
                each["cause"] for each in daemon.api.get("/v1/attention")["items"]
            ]
            assert any("internal error (KeyError)" in each for each in causes)
            assert daemon.stop() == 0
            assert [
                each for each in names if f"injected: {each}" not in daemon.log
            ] == []
            assert daemon.log.count("KeyError:") == len(names)
            assert SECRET not in daemon.log
    finally:
        for daemon in daemons:
            if daemon.process is not None:
                daemon.kill()
