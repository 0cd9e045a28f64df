"""An editor for tests: it replaces by patterns, and ends with a given status."""

import re
import sys
from pathlib import Path


def editor(*changes: str, status: int = 0) -> str:
    """Return the value of EDITOR; each change is `pattern=replacement`."""
    words = (
        Path(sys.executable).as_posix(),
        Path(__file__).as_posix(),
        status,
        *changes,
    )
    return " ".join(f'"{each}"' for each in words)


if __name__ == "__main__":
    _, status, *changes, name = sys.argv
    text = Path(name).read_text("utf-8")
    for change in changes:
        text = re.sub(*change.split("="), text, flags=re.MULTILINE)
    Path(name).write_text(text, "utf-8")
    sys.exit(int(status))
