"""Biome checks all code of the web app but the files of 0.5.0; tsc checks no tests."""

import json
import re
import shutil
import subprocess
from collections import Counter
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
    """The list has no pattern, no new file and no deleted one. It follows moves."""
    released = run("git", "ls-tree", "-r", "--name-only", RELEASE_BEFORE_BIOME)
    assert released.returncode == 0, released.stderr

    gone = [Path(e).name for e in released.stdout.split() if e not in exempt_files()]
    moved = set(exempt_files()) - set(released.stdout.split())
    names = [Path(each).name.removeprefix("settings_") for each in moved]
    assert Counter(names) <= Counter(gone)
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


def test_the_web_app_keeps_its_layers():
    """As `make layers` checks them."""
    checked = run("node", "layers.js")

    assert checked.returncode == 0, checked.stderr


@pytest.mark.parametrize(
    ("name", "text", "fault"),
    [
        ("shell/new.ts", 'import { a } from "../api/client.ts";', None),
        ("api/client.ts", 'import { a } from "../shell/route.ts";', "goes up"),
        ("editor/new.ts", 'import type { A } from "../thought/a.ts";', "goes up"),
        ("editor/html/new.ts", 'void import("../../circles/topics/a.ts");', "goes up"),
        ("frame/new.ts", 'export { a } from "../main.tsx";', "goes up"),
        ("unknown/new.ts", "", "has no place"),
    ],
)
def test_an_import_may_only_go_down(tmp_path, name, text, fault):
    """Also in an exempt file, of a type, or late."""
    shutil.copy(PAGE / "README.md", tmp_path)
    (tmp_path / "src" / name).parent.mkdir(parents=True)
    (tmp_path / "src" / name).write_text(text)
    (tmp_path / "src" / "main.tsx").touch()

    checked = run("node", PAGE / "layers.js", cwd=tmp_path)

    assert checked.returncode == (fault is not None)
    assert (fault or "") in checked.stderr


def test_a_request_without_its_space_does_not_compile(tmp_path):
    """Nor does a link to a note, or a space for a route of the whole daemon."""
    lines = [
        f'import {{ ask }} from "{PAGE}/src/api/client.ts";',
        f'import {{ go }} from "{PAGE}/src/shell/route.ts";',
        'ask("GET /v1/backup", { space: null }); ask("POST /v1/quit", {});',
        'ask("GET /v1/backup", {});',
        'ask("POST /v1/quit", { space: "7f" });',
        'go("thought", "Plan");',
    ]
    (tmp_path / "new.ts").write_text("\n".join(lines))
    settings = {
        "extends": f"{PAGE}/tsconfig.json",
        "compilerOptions": {"types": []},
        "include": ["new.ts", f"{PAGE}/src/modules.d.ts"],
    }
    (tmp_path / "tsconfig.json").write_text(json.dumps(settings))

    said = run(PAGE / "node_modules/.bin/tsc", cwd=tmp_path).stdout

    assert re.findall(r"^new.ts\((\d)", said, re.MULTILINE) == ["4", "5", "6"], said
