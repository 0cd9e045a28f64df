"""Shared spaces beside devices of 0.5.0, which knows none."""

from tests.compat.programs import RELEASE_0_5, TODAY, released
from tests.support.daemons.device_groups import peer_port, wait_in_step
from tests.support.daemons.spaces import in_space, invite, listed, new_space
from tests.support.replicas.replicas import scratch_folder


def test_it_syncs_the_personal_space_and_cannot_join_a_shared_one(ending):
    """It would make the shared space its personal one."""
    old, folder = released(RELEASE_0_5), ending.enter_context(scratch_folder())
    TODAY.init(folder / "desk")
    desk = TODAY.serve(ending, folder / "desk")
    space = new_space(desk)
    in_space(desk, space).put_node("shared")

    code = invite(desk, space, "Ben")["code"]
    place = "--at", f"127.0.0.1:{peer_port(desk)}", "--name", "Ben, old", "--key-file"
    refused = old.run(folder / "ben", "join", code, *place, check=False)
    assert "different versions" in refused.stderr
    assert "update Fractality" in in_space(desk, space).get("/v1/pairing")["detail"]
    assert len(listed(desk, space)["members"]) == 1

    old.join(desk, folder / "laptop")
    laptop = old.serve(ending, folder / "laptop")
    laptop.api.put_node("personal")
    wait_in_step(desk, laptop)
    assert [each["key"] for each in laptop.api.get("/v1/nodes")["items"]] == [
        "personal"
    ]
