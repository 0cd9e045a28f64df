"""Notes that 0.8.0 dated by a property get the times of their files."""

from tests.compat.programs import RELEASE_0_8, TODAY, released
from tests.support.daemons.daemons import node_path, wait_until
from tests.support.daemons.device_groups import wait_in_step
from tests.support.replicas.moved_vaults import read_files
from tests.system.test_file_times import FILES, SAVED, add_old_folder


def test_a_backdated_note_gets_its_time_on_all_devices(tmp_path, ending):
    """Its file, its version and the undo stay, and a device of 0.8.0 agrees."""
    old, trip = released(RELEASE_0_8), node_path("Trip")
    old.init(tmp_path / "laptop")
    laptop = old.serve(ending, tmp_path / "laptop")
    old.join(laptop, tmp_path / "desk")
    desk = old.serve(ending, tmp_path / "desk")
    add_old_folder(laptop.api, tmp_path / "vault", FILES)
    wait_in_step(laptop, desk)
    assert laptop.api.get(trip)["updated_at"].startswith("2019")
    step = laptop.api.get("/v1/undo")["step"]
    history = laptop.api.get(f"{trip}/history")["items"]

    laptop.stop()
    laptop = TODAY.serve(ending, tmp_path / "laptop")

    wait_until(lambda: desk.api.get(trip)["updated_at"] == SAVED)
    wait_in_step(laptop, desk)
    assert laptop.api.get(trip)["version"] == 1
    assert laptop.api.get("/v1/undo")["step"] == step
    assert len(laptop.api.get(f"{trip}/history")["items"]) == len(history)
    assert read_files(tmp_path / "vault") == FILES
