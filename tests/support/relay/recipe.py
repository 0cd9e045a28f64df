"""The manual's recipe for a relay behind Caddy, as it is written there."""

import re
from pathlib import Path
from typing import Final

NAME: Final = "relay.example.org"
_PAGE: Final = Path(__file__).parents[3] / "docs" / "reference" / "relay.md"


def recipe_step(number: int) -> str:
    """Return the commands of a step."""
    page = _PAGE.read_text(encoding="utf-8")
    (commands,) = re.findall(
        rf"^\*\*{number}\. .*?```sh\n(.*?)```", page, re.DOTALL | re.MULTILINE
    )
    return str(commands)


def recipe_file(path: str) -> str:
    """Return the content that the recipe gives a file."""
    (content,) = re.findall(
        rf"cat > {path} <<END\n(.*?)END\n", recipe_step(3), re.DOTALL
    )
    return str(content)
