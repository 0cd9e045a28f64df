"""Builds the page for a wheel or a source archive, so that who installs it has it.

If it cannot be built, the build fails: pip and uv show no warning of a build that
succeeds. An editable installation is left alone: there `make page` builds the page.
A wheel also gets the manual, which an editable installation reads from `docs`.
"""

import os
import shutil
import subprocess
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface

WITHOUT = "WITHOUT_PAGE"
_INSTALL = ["ci", "--engine-strict", "--include=dev", "--no-audit", "--no-fund"]
_MANUAL = ("docs/README.md", "docs/guide", "docs/pictures", "docs/reference")


class PageHook(BuildHookInterface):
    """Runs the build of the page before files are collected."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        """Build the page, or end the build and say why."""
        if self.target_name == "wheel" and version != "editable":
            for each in _MANUAL:
                build_data["force_include"][each] = f"daemon/system/manual/{each}"
        if version == "editable" or not self._is_wanted():
            return
        try:
            _build(Path(self.root) / "page")
        except (OSError, subprocess.CalledProcessError) as error:
            raise SystemExit(
                f"The page of Fractality cannot be built: {error}\n"
                "It needs Node.js 26 or newer with npm, and packages from npm's"
                " registry. A wheel needs neither.\n"
                f"To do without the page, set {WITHOUT}=1; everything else then works."
            ) from None

    def _is_wanted(self) -> bool:
        root = Path(self.root)
        is_built = (root / "daemon/page/site/index.html").exists()
        is_archive = (root / "PKG-INFO").exists()
        return not (os.environ.get(WITHOUT) or (is_archive and is_built))


def _build(page: Path) -> None:
    for name, arguments in (("npm", _INSTALL), ("node", ["build.js"])):
        program = shutil.which(name) or name  # on Windows it is npm.cmd
        subprocess.run([program, *arguments], cwd=page, check=True)
