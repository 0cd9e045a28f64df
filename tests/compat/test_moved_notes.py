"""The files of a device of 0.5.0 follow the moves of one that has no notes folder."""

from random import Random

from tests.compat.programs import TODAY, ask, released
from tests.compat.test_note_rules import OLD, keep, rest
from tests.support.daemons.daemons import wait_until
from tests.support.replicas.moved_vaults import (
    check_links,
    read_files,
    save_files,
    some_move,
    tangled_vault,
)


def test_links_keep_their_meaning_on_the_last_release(tmp_path, ending):
    """It writes no link or title of its own into them."""
    old, root, dice = released(OLD), tmp_path / "notes", Random(1)
    old.init(tmp_path / "desk")
    desk = old.serve(ending, tmp_path / "desk")
    TODAY.join(desk, tmp_path / "laptop")
    laptop = TODAY.serve(ending, tmp_path / "laptop")
    save_files(root, before := tangled_vault(dice))
    keep(desk, root)
    rest(desk, laptop)

    def paths():
        sources = (e.get("source") for e in laptop.api.get("/v1/nodes")["items"])
        return {each["item"] for each in sources if each}

    changed = 0
    ask(laptop, "POST", "/v1/tree/folders", {"path": "notes/Empty"})
    for _ in range(10):
        answer = laptop.api.request("POST", "/v1/tree/move", some_move(dice, before))
        assert answer.status in (200, 409), answer
        wait_until(lambda: {*(read_files(root) or ())} == paths())
        rest(desk, laptop)
        changed += check_links(before, before := read_files(root))
    assert changed
