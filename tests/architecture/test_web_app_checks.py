"""Biome checks all code of the web app but the files of 0.5.0; tsc checks no tests."""

import json
import shutil
import subprocess
from pathlib import Path

import pytest

PAGE = Path(__file__).parents[2] / "page"
RELEASE_BEFORE_BIOME = "a8584339"
"""0.5.0. Later releases do not move this."""
CONFIGURATION = ("biome.json", "biome-exempt.json")


def exempt_files():
    (override,) = json.loads((PAGE / "biome-exempt.json").read_text())["overrides"]
    return override["includes"]


def run(*command, cwd=PAGE):
    return subprocess.run(command, cwd=cwd, capture_output=True, text=True, check=False)


def biome(folder, files):
    """Check `files` in a folder that has the project's configuration."""
    for name in CONFIGURATION:
        shutil.copy(PAGE / name, folder)
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)
    return run(PAGE / "node_modules/.bin/biome", "check", "--colors=off", cwd=folder)


def test_only_existing_files_of_the_release_are_exempt():
    """The list can only shrink: it has no pattern, no new file and no deleted one."""
    released = run("git", "ls-tree", "-r", "--name-only", RELEASE_BEFORE_BIOME)
    assert released.returncode == 0, released.stderr

    assert set(exempt_files()) - set(released.stdout.splitlines()) == set()
    assert [each for each in exempt_files() if not (PAGE / each).is_file()] == []


def test_the_main_configuration_exempts_only_generated_files():
    """No source file avoids the checks by an entry in biome.json."""
    settings = json.loads((PAGE / "biome.json").read_text())
    generated = ["!!.tests", "!package-lock.json", "!src/api/schema.ts"]

    assert settings["files"]["includes"] == ["**", *generated]
    assert "overrides" not in settings
    assert "includes" not in settings["formatter"] | settings["linter"]


@pytest.mark.parametrize(
    ("files", "fault"),
    [
        ({"src/new.ts": "export const a   = 1\n"}, "src/new.ts format"),
        ({"src/new.css": "a{color:red}\n"}, "src/new.css format"),
        ({"src/new.test.ts": "debugger;\n"}, "noDebugger"),
        (
            {
                "src/api/client.ts": "export async function ask(): Promise<void> {}",
                "src/new.ts": 'import { ask } from "./api/client.ts";\n\nask();\n',
            },
            "noFloatingPromises",
        ),
        (
            {
                "src/api/client.ts": 'import "../new.ts";',
                "src/new.ts": 'import "./api/client.ts";\n',
            },
            "noImportCycles",
        ),
    ],
)
def test_a_fault_in_a_new_file_is_an_error(tmp_path, files, fault):
    """Also one that involves an exempt file, which itself is not reported."""
    checked = biome(tmp_path, files)

    assert checked.returncode == 1
    assert fault in checked.stderr
    assert "\nsrc/api/client.ts" not in f"\n{checked.stderr}"


def test_tsc_checks_the_source_and_no_test():
    """Tests need no type annotations."""
    listed = run("node_modules/.bin/tsc", "--listFilesOnly").stdout.splitlines()
    own = {Path(each) for each in listed if "node_modules" not in each}

    assert PAGE / "src/api/client.ts" in own
    assert [each for each in own if ".test." in each.name] == []
