"""Devices of 0.5.0 take placeholders that get their notes for a mass deletion."""

from tests.compat.programs import TODAY, ask, released
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.device_groups import wait_in_step

COUNTING_RELEASE = "a8584339"
NAMES = [f"recipe {number}" for number in range(30)]


def with_written_notes(programs, folder, ending):
    """Return two devices; on the first, many placeholders have got their notes."""
    programs[0].init(folder / "laptop")
    laptop = programs[0].serve(ending, folder / "laptop")
    programs[1].join(laptop, folder / "phone")
    phone = programs[1].serve(ending, folder / "phone")
    notes = folder / "notes"
    (notes / "kitchen").mkdir(parents=True)
    (notes / "contents.md").write_text("".join(f"- [[{name}]]\n" for name in NAMES))
    ask(laptop, "POST", "/v1/notes-folders", {"path": str(notes)})
    wait_until(lambda: placeholders(phone) == len(NAMES))
    for name in NAMES:
        (notes / "kitchen" / f"{name}.md").write_text(f"This is {name}.\n")
    wait_until(lambda: not placeholders(laptop))
    return laptop, phone


def placeholders(daemon):
    return len(daemon.api.get("/v1/nodes", type="placeholder", limit=100)["items"])


def questions(daemon):
    return daemon.api.get("/v1/deletions")["items"]


def test_a_stalled_device_goes_on_after_the_upgrade(tmp_path, ending):
    """Nobody has to answer, and the other device need not be upgraded."""
    release = released(COUNTING_RELEASE)
    laptop, phone = with_written_notes((release, release), tmp_path, ending)
    wait_until(lambda: questions(phone))
    assert phone.stop() == 0

    phone = TODAY.serve(ending, phone.home)

    wait_in_step(laptop, phone)
    assert not questions(phone)


def test_todays_device_does_not_stall_a_released_one(tmp_path, ending):
    """The released one follows without a question."""
    programs = TODAY, released(COUNTING_RELEASE)
    wait_in_step(*with_written_notes(programs, tmp_path, ending))
