"""The check of real merges accepts moved line ends, and nothing else."""

import pytest

from tests.reference.real_merges import unwritten_lines

TEXT = """one two
three {} five
six seven
eight {}

Next paragraph.

- first item
- second entry
- third point

```
start()
run()
stop()
```
"""


@pytest.mark.parametrize(
    ("line", "is_right"),
    [
        ("two three FOUR five six seven eight NINE", True),
        ("two three five FOUR six seven eight NINE", False),
        ("two three FOUR five seven eight NINE", False),
        ("seven eight NINE Next paragraph.", False),
        ("- first item - second entry - third point", False),
        ("start() run() stop()", False),
    ],
)
def test_a_line_may_join_only_the_lines_of_one_paragraph(line, is_right):
    """Its words keep their order, and none is missing between them."""
    sides = TEXT.format("FOUR", "nine"), TEXT.format("four", "NINE")

    assert unwritten_lines(line, *sides) == ([] if is_right else [line])
