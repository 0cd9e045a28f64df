"""A note that one computer moves out, and another moves back in, is not lost."""

import pytest

from tests.support.daemons.daemons import wait_until
from tests.support.daemons.households import (
    files_of,
    household,
    run,
    share,
    vault,
    wait_calm,
)
from tests.system.test_sharing import personal_items, two_computers

TEXT = "It costs 400 euros.\n"
FILES = {"family/Plan.md": TEXT, "family/Other.md": "Other.\n"}


def paths_of_text(daemon):
    return [path for path, text in files_of(daemon).items() if text == TEXT]


@pytest.mark.parametrize("is_read_first", [True, False])
def test_a_note_that_is_moved_over_its_former_file_stays(is_read_first):
    """The desk has both files, for the shared space syncs later than the personal one.

    It may read the second move before or after it hears of the first.
    """
    with household() as house:
        ada, desk = two_computers(house, FILES)
        space = share(ada)
        wait_calm(ada, desk)
        run(ada, "sync", "--pause", "--space", space)
        (vault(ada) / "family/Plan.md").rename(vault(ada) / "Plan.md")
        wait_until(lambda: files_of(desk).get("Plan.md") == TEXT)
        if not is_read_first:
            run(desk, "folder", "pause", vault(desk))

        (vault(desk) / "Plan.md").replace(vault(desk) / "family/Plan.md")
        if is_read_first:
            # Ada keeps a file that was just in another space, so it may come back.
            wait_until(
                lambda: (
                    "Plan.md" not in personal_items(desk) or "Plan.md" in files_of(desk)
                )
            )
        run(ada, "sync", "--resume", "--space", space)
        wait_until(lambda: "family/Plan.md" not in files_of(desk))
        if not is_read_first:
            run(desk, "folder", "resume", vault(desk))

        wait_until(lambda: paths_of_text(ada) == paths_of_text(desk) == ["Plan.md"])


def test_a_shortened_copy_that_is_moved_to_the_former_path_is_a_note_of_its_own():
    """As a late save it would take the private lines out of the original."""
    lines = [f"Step {each} of the journey is booked.\n" for each in range(8)]
    whole, short = "".join(lines), "".join([*lines[:-1], "The rest is private.\n"])
    with household() as house:
        ada, desk = two_computers(house, FILES | {"family/Plan.md": whole})
        share(ada)
        wait_calm(ada, desk)
        (vault(ada) / "family/Plan.md").rename(vault(ada) / "Plan.md")
        wait_until(lambda: "family/Plan.md" not in files_of(desk))
        (vault(ada) / "Copy.md").write_text(short)
        wait_until(lambda: "Copy.md" in files_of(desk))

        (vault(ada) / "Copy.md").rename(vault(ada) / "family/Plan.md")
        wait_until(lambda: "Copy.md" not in files_of(desk))
        wait_calm(ada, desk)

        files = files_of(desk)
        assert (files["Plan.md"], files.get("family/Plan.md")) == (whole, short)
