"""Builds the page for a wheel or a source archive, so that who installs it has it.

If it cannot be built, the build fails: pip and uv show no warning of a build that
succeeds. An editable installation is left alone: there `make page` builds the page.
"""

import os
import shutil
import subprocess
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface

WITHOUT = "WITHOUT_PAGE"


class PageHook(BuildHookInterface):
    """Runs the build of the page before files are collected."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        """Build the page, or end the build and say why."""
        del build_data
        root = Path(self.root)
        is_built = (root / "daemon/page/site/index.html").exists()
        is_archive = (root / "PKG-INFO").exists()
        if (
            version == "editable"
            or (is_archive and is_built)
            or os.environ.get(WITHOUT)
        ):
            return
        npm = shutil.which("npm") or "npm"  # on Windows it is npm.cmd
        try:
            for step in ("ci --include=dev --no-audit --no-fund", "run build"):
                subprocess.run([npm, *step.split()], cwd=root / "page", check=True)
        except (OSError, subprocess.CalledProcessError) as error:
            is_missing = isinstance(error, OSError)
            if is_missing and is_built:  # by `make page`, with a Node.js of its own
                return
            cause = "is missing" if is_missing else "failed (see above)"
            raise SystemExit(
                f"The page of Fractality cannot be built: npm {cause}.\n"
                "Install Node.js 18 or newer with npm, or install from a wheel.\n"
                "  Debian:  sudo apt install npm\n"
                "  macOS:   brew install node\n"
                "  Windows: winget install OpenJS.NodeJS.LTS\n"
                f"To do without the page, set {WITHOUT}=1; everything else then works."
            ) from None
