"""A tick changes the task that was meant, or nothing; dates are read as written."""

import pytest

from crdt.errors import ConflictError
from crdt.read_model.text_search.tasks import TickTask, due_date, read_tasks

TWINS = "- Ada\n  - [ ] sign\n- Bob\n  - [ ] sign\n"


def ticked(seen: str, index: int, present: str) -> str:
    """Tick a task that was listed from one text, in the present text."""
    return TickTask(read_tasks(seen)[index].id, is_done=True).applied(present)


@pytest.mark.parametrize(
    ("task", "due"),
    [
        ("pay 📅 2027-01-12", "2027-01-12"),
        ("pay ⏳ 2027-01-02 📅\ufe0f2027-01-12", "2027-01-12"),
        ("bill of 2026-12-01 [due:: 2027-01-12]", "2027-01-12"),
        ("bill of 2026-12-01 (Due:: [[2027-01-12]])", "2027-01-12"),
        ("pay by 2027-01-12T09:00", "2027-01-12"),
        ("pay [[Daily/2027-01-12|soon]]", "2027-01-12"),
        ("pay 📅 2027-02-30 or 2027-03-01", "2027-03-01"),
        ("pay \N{HEAVY PLUS SIGN} 2027-01-01 ✅ 2027-01-02", None),
        ("pay [completion:: 2027-01-02]", None),
        ("read https://example.org/2020-01-02/post", None),
        ("part 12027-01-123", None),
    ],
)
def test_the_due_date_wins_over_other_dates(task: str, due: str | None) -> None:
    """Days of creation and completion, and digits in an address, do not count."""
    assert due_date(task) == due


@pytest.mark.parametrize(
    ("seen", "index", "present", "expected"),
    [
        ("- [ ] a", 0, "# New\r\n\r\n> 1. [ ] a\r\n", "# New\r\n\r\n> 1. [x] a\r\n"),
        ("- [ ] a [ ]", 0, "- [ ] b\n- [ ] a [ ]", "- [ ] b\n- [x] a [ ]"),
        ("- [ ] a", 0, "```\n- [ ] a\n```\n- [ ] a", "```\n- [ ] a\n```\n- [x] a"),
        ("- [ ] a", 0, "- [-] a", "- [-] a"),
        ("- [ ] a\n- [ ] a", 1, "- [x] a\n- [ ] a", "- [x] a\n- [x] a"),
        (
            TWINS,
            1,
            f"Top\n\n{TWINS}",
            "Top\n\n- Ada\n  - [ ] sign\n- Bob\n  - [x] sign\n",
        ),
    ],
)
def test_a_tick_follows_its_task(
    seen: str, index: int, present: str, expected: str
) -> None:
    """Only one character changes, wherever the task has moved."""
    assert ticked(seen, index, present) == expected


@pytest.mark.parametrize(
    "present",
    [
        "- Bob\n  - [ ] sign\n",
        "- Bob\n  - [ ] sign\n- Ada\n  - [ ] sign\n",
        "- Bob\n  - [ ] sign\n- Cy\n  - [ ] sign\n",
        "- Ada\n  - [ ] sign twice\n- Bob\n  - [ ] sign\n",
        "",
    ],
)
def test_a_tick_never_goes_to_an_equal_task(present: str) -> None:
    """Ada's task was deleted, moved or edited, and Bob's now comes first."""
    with pytest.raises(ConflictError, match="changed or deleted"):
        ticked(TWINS, 0, present)
