"""0.9.0 shuffles a note that two devices create, if one line is similar."""

from tests.compat.programs import RELEASE_0_9, TODAY, ask, read, released, write
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import wait_in_step

DAY = "## Work\n{}\n## Home\n{}\n## Habits\n- [ ] Stretch\n{}".format
WORK = "\nThe audit is done.\n\nThe printer broke.\n"
HOME = "\nBaked bread.\n\nThe cat is ill.\n"
WATER = "- Glasses of water today: {}\n".format


def test_the_merge_of_0_9_0_is_corrected(tmp_path, ending):
    """Both devices come to rest on today's text, and list the similar line."""
    old = released(RELEASE_0_9)
    old.init(tmp_path / "desk")
    desk = old.serve(ending, tmp_path / "desk")
    TODAY.join(desk, tmp_path / "laptop")
    laptop = TODAY.serve(ending, tmp_path / "laptop")
    wait_in_step(desk, laptop)
    texts = DAY(WORK, "", WATER(2)), DAY("", HOME, WATER(5))
    for daemon, text in zip((desk, laptop), texts, strict=True):
        ask(daemon, "POST", "/v1/sync", {"paused": True})
        daemon.api.put_node("day")
        write(daemon, "day", text)
    for daemon in (desk, laptop):
        ask(daemon, "POST", "/v1/sync", {"paused": False})

    wanted = DAY(WORK, HOME, WATER(5) + WATER(2))
    wait_until(lambda: read(desk, "day") == read(laptop, "day") == wanted)
    wait_in_step(desk, laptop)

    for daemon in (desk, laptop):
        assert read(daemon, "day") == wanted
        listed = daemon.api.get("/v1/conflicts")["items"]
        assert (WATER(5), WATER(2)) in {(e["first"], e["second"]) for e in listed}
    assert "Update Fractality on desk." in str(laptop.api.get("/v1/status"))
