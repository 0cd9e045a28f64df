"""A command in the place of launchctl. It starts the program of an agent for real.

It follows launchctl(1) and reports of its users: an agent that is loaded or disabled
cannot be loaded, and one that was booted out stays loaded for a moment.
"""

import sys
from pathlib import Path
from typing import Final

_SCRIPT: Final = """\
import os, pathlib, plistlib, subprocess, sys

here, (verb, target, *rest) = pathlib.Path(__file__).parent, sys.argv[1:]
loaded, leaving, disabled = here / "loaded", here / "leaving", here / "disabled"
assert target.removesuffix("/local.fractality") == f"gui/{os.getuid()}"
if (here / "no-session").exists():
    sys.exit("Could not print domain: 125: Domain does not support specified action")
if verb == "print" and target.count("/") == 2:
    if not loaded.exists():
        sys.exit(113)
    if leaving.exists():
        leaving.unlink(), loaded.unlink()
elif verb == "print-disabled":
    print('"local.fractality" =>', "disabled" if disabled.exists() else "enabled")
elif verb == "enable":
    disabled.unlink(missing_ok=True)
elif verb == "disable":
    disabled.touch()
elif verb == "bootout":
    leaving.touch() if loaded.exists() else sys.exit("Boot-out failed: 3")
elif verb == "bootstrap":
    if loaded.exists() or disabled.exists():
        sys.exit("Bootstrap failed: 5: Input/output error")
    agent = plistlib.loads(pathlib.Path(rest[0]).read_bytes())
    assert agent["RunAtLoad"] and agent["Label"] == pathlib.Path(rest[0]).stem
    loaded.touch()
    subprocess.Popen(
        agent["ProgramArguments"],
        cwd="/",
        env={"PATH": "/usr/bin:/bin", "HOME": str(here)},
        umask=agent["Umask"],
        stdout=subprocess.DEVNULL,
        stderr=open(agent["StandardErrorPath"], "a"),
    )
else:
    assert verb == "print"
"""


def recorded_launchctl(folder: Path) -> Path:
    """Return the command; the files `disabled` and `no-session` beside it change it."""
    path = folder / "launchctl"
    path.write_text(f"#!{sys.executable} -IS\n{_SCRIPT}")
    path.chmod(0o755)
    return path
