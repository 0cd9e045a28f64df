"""Notes, and what people do to them in an editor."""

import random

LINES = (
    "- [ ] Sweep the yard {}\n",
    "The wheel {} is of oak, and it turns.\n",
    "## Heading {}\n",
    "水车{}是橡木做的，它在转动。\n",  # noqa: RUF001  # Chinese has its own comma
    "See [[Note {}]] for more.\n",
)


def new_line(dice: random.Random) -> str:
    """Return a line that no other one equals, or an empty one."""
    return dice.choice((*LINES, "\n", "\n")).format(dice.randrange(10**6))


def some_note(dice: random.Random) -> str:
    """Return a text of some lines."""
    return "".join(new_line(dice) for _ in range(dice.choice((0, 3, 12, 30))))


def edited(text: str, dice: random.Random) -> str:
    """Return a text in which somebody added, removed, moved or corrected a line."""
    lines = text.splitlines(keepends=True)
    at, act = dice.randrange(len(lines) + 1), dice.random()
    if act < 0.35 or at == len(lines):
        lines.insert(at, new_line(dice))
    elif act < 0.5:
        del lines[at]
    elif act < 0.65:
        line = lines.pop(at)
        lines.insert(dice.randrange(len(lines) + 1), line)
    else:
        word = f"w{dice.randrange(1000)}"
        old, new = dice.choice(
            (("[ ]", "[x]"), ("oak", word), ("橡木", "松木"), ("\n", f" {word}\n"))
        )
        lines[at] = lines[at].replace(old, new)
    return "".join(lines)
