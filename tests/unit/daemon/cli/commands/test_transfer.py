"""Import, export and backup."""

import hashlib
import io
import json
import tarfile
from pathlib import Path

import pytest

from daemon.notes.imports.packing.folder import find_notes
from fractality_client import platform
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.fake_daemon import Answer, FakeDaemon, ndjson, problem


def archive(**files: bytes) -> bytes:
    """Return a tar archive of `files`."""
    content = io.BytesIO()
    with tarfile.open(fileobj=content, mode="w") as archive:
        for name, text in files.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(text)
            archive.addfile(entry, io.BytesIO(text))
    return content.getvalue()


@pytest.mark.parametrize(
    ("suffix", "format_name", "content_type"),
    [
        ("jsonl", "jsonl", "application/x-ndjson"),
        ("graphml", "graphml", "application/xml"),
        ("TAR", "markdown", "application/x-tar"),
    ],
)
def test_a_file_is_sent_as_it_is(
    daemon: FakeDaemon,
    command_line: CommandLine,
    tmp_path: Path,
    *,
    suffix: str,
    format_name: str,
    content_type: str,
) -> None:
    """The suffix names the format; every byte arrives, in however many chunks."""
    file = tmp_path / f"graph.{suffix}"
    file.write_bytes(b"0123456789\n" * 20_000)

    result = command_line.run("import", str(file))

    (request,) = daemon.requests
    digest = hashlib.sha256(file.read_bytes()).hexdigest()
    assert (request.query, request.headers["Content-Type"]) == (
        {
            "format": format_name,
            "file": file.name,
            "place": str(file),
            "digest": digest,
        },
        content_type,
    )
    assert request.content == file.read_bytes()
    assert (result.exit_code, result.stdout) == (0, "Imported 20,000 items.\n")


@pytest.mark.posix("symbolic links")
def test_a_known_folder_is_sent_as_a_tar_of_its_files(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path
) -> None:
    """Files are sent under their relative names; links and hidden ones are counted.

    What an export keeps beside its notes comes first, and pictures come last.
    """
    vault = tmp_path / "vault"
    (vault / "deep" / "er").mkdir(parents=True)
    (vault / ".obsidian").mkdir()
    (vault / ".obsidian" / "settings.md").write_text("not a note")
    (vault / ".fractality").mkdir()
    (vault / ".fractality" / "graph.jsonl").write_text("what notes cannot hold")
    (vault / "Über.md").write_text("eins")
    (vault / "deep" / "er" / "two.MD").write_text("zwei" * 1000)
    film = b"0123456789" * 300_000
    (vault / "a film.mp4").write_bytes(film)
    (vault / ".DS_Store").write_bytes(b"hidden")
    (vault / "outside.md").symlink_to(tmp_path / "secret.md")

    result = command_line.run("import", str(vault))

    request = daemon.requests[-1]
    with tarfile.open(fileobj=io.BytesIO(request.content)) as sent:
        assert sent.getnames() == [
            ".fractality/graph.jsonl",
            ".fractalityignore",
            "Über.md",
            "deep/er/two.MD",
            "a film.mp4",
        ]
        assert {sent.extractfile(each).read() for each in sent} == {  # type: ignore[union-attr]  # all are files
            b"what notes cannot hold",
            b"\n/outside.md",
            b"eins",
            b"zwei" * 1000,
            film,
        }
    assert request.query["place"] == str(vault)
    assert "Skipped 2 files: hidden or special files," in result.stdout


def test_a_new_folder_is_read_here_and_its_digest_comes_last(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path
) -> None:
    """It is the digest of all files, so an untouched folder is known the next time."""
    vault = tmp_path / "vault"
    vault.mkdir()
    (vault / "tea.md").write_text("[[milk]] ![[cup.png]]")
    (vault / "cup.png").write_bytes(b"0123456789" * 100_000)
    (vault / "empty.md").touch()
    done = {"done": True, "applied": 3, "failed": 0}
    daemon.answers["POST", "/v1/import"] = ndjson(done)

    command_line.run("import", str(vault))

    *parts, last = map(json.loads, daemon.requests[-1].content.splitlines())
    assert [kind for kind, _ in parts].count("ReadItem") == 3
    assert last == ["WholeDigest", {"digest": find_notes(vault).digest()}]


def test_failures_are_shown_up_to_a_bound(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path
) -> None:
    """Twenty failures are told with their places, the rest is counted: status 1."""
    file = tmp_path / "graph.jsonl"
    file.write_text("{}\n")
    told = {"title": "Invalid", "status": 422, "detail": "must not be empty"}
    failures = [{"line": n, "problem": told | {"field": "key"}} for n in range(1, 26)]
    named = {"item": "a\x1b.md", "problem": told}
    daemon.answers["POST", "/v1/import"] = ndjson(
        named,
        {"progress": {"applied": 3, "changed": 3}},
        *failures,
        {"done": True, "applied": 1234, "failed": 26},
    )

    result = command_line.run("import", str(file))

    assert (result.exit_code, result.stdout) == (
        1,
        "Imported 1,234 items, 26 failed.\n",
    )
    lines = result.stderr.splitlines()
    assert lines[:2] == [
        "  a\\x1b.md: must not be empty",
        "  line 1: key: must not be empty",
    ]
    assert (len(lines), lines[-1]) == (21, "  … and 6 more")


def test_json_prints_what_the_import_answered(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path
) -> None:
    """With --json the lines of the answer are printed as they come."""
    file = tmp_path / "graph.jsonl"
    file.write_text("{}\n")

    result = command_line.run("--json", "import", str(file))

    assert [json.loads(line) for line in result.output.splitlines()] == [
        {"progress": {"applied": 1, "changed": 1}},
        {"done": True, "applied": 1, "failed": 0},
    ]


def test_an_import_that_changes_nothing_is_told(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path
) -> None:
    """Who imports the same again is not told that something was imported."""
    file = tmp_path / "graph.jsonl"
    file.write_text("{}\n")
    daemon.answers["POST", "/v1/import"] = ndjson(
        {"progress": {"applied": 17, "changed": 0}},
        {"done": True, "applied": 17, "failed": 0},
    )

    told = command_line.run("import", str(file)).stdout

    assert told == "Nothing changed: none of 17 items is new or different.\n"


def done(**more: object) -> dict[str, object]:
    """Return the last line of the answer to an import of a folder."""
    counted = {"new": 1, "merged": 2, "removed": 1}
    return {
        "done": True,
        "applied": 9,
        "failed": 0,
        "source": "notes",
        "effects": counted,
        "unchanged": 6,
        "vanished": None,
        **more,
    }


def test_what_changed_in_a_folder_is_told(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path
) -> None:
    """In one line; a dry run names each note as well, and is asked for as such."""
    notes = [{"item": "a.md", "effect": "new"}, {"item": "b.md", "effect": "merged"}]
    daemon.answers["POST", "/v1/import"] = ndjson(*notes, done())
    summary = "1 new, 2 merged with your changes, 1 moved to the trash, 6 unchanged.\n"

    vault = tmp_path / "vault"
    vault.mkdir()
    told = command_line.run("import", str(vault)).stdout
    planned = command_line.run("import", "--dry-run", str(vault)).stdout

    assert told.startswith(f"Imported 'notes': {summary}")
    assert f"Nothing was changed. 'notes' would be: {summary}" in planned
    assert "New:\n  a.md\nChanged on both sides, will be merged:\n  b.md\n" in planned
    assert [each.query.get("dry_run") for each in daemon.requests] == [None, "true"]


def test_an_emptied_folder_is_a_question(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path
) -> None:
    """Without a terminal nothing is deleted, and the way to do it is told."""
    vanished = {"gone": 8, "known": 9}
    answer = done(effects={}, unchanged=1, vanished=vanished)
    daemon.answers["POST", "/v1/import"] = ndjson(answer)

    result = command_line.run("import", str(tmp_path))

    assert result.exit_code == 1
    assert (
        "8 of 9 items are missing from 'notes'. They were kept here." in result.stderr
    )
    assert "--force-deletions" in result.stderr

    daemon.answers["POST", "/v1/import"] = ndjson(done())
    command_line.run("import", "--force-deletions", str(tmp_path))
    assert daemon.requests[-1].query["force_deletions"] == "true"


def test_an_import_that_breaks_off_is_told(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path
) -> None:
    """Without the last line nobody knows of the rest, so it is a failure."""
    file = tmp_path / "graph.jsonl"
    file.write_text("{}\n")
    daemon.answers["POST", "/v1/import"] = ndjson(
        {"progress": {"applied": 7, "changed": 7}}
    )

    result = command_line.run("import", str(file))

    assert result.exit_code == 1
    assert "stopped after 7 items, which are saved." in result.stderr


def test_a_fault_that_stops_an_import_is_told(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path
) -> None:
    """The line and the reason are shown; nothing advises to try the same again."""
    file = tmp_path / "graph.jsonl"
    file.write_text("{}\n")
    fault = {"title": "Wrong", "status": 422, "field": "line 2", "detail": "no JSON"}
    daemon.answers["POST", "/v1/import"] = ndjson(
        {"progress": {"applied": 1, "changed": 1}},
        {"item": "the rest", "problem": fault},
        {"done": False, "applied": 1, "failed": 1},
    )

    result = command_line.run("import", str(file))

    assert result.exit_code == 1
    assert result.stdout == "Imported 1 item, 1 failed.\n"
    assert "the rest: line 2: no JSON" in result.stderr
    assert "again" not in result.stderr


def test_a_refused_import_is_told(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path
) -> None:
    """A problem in the place of the answer ends the upload."""
    file = tmp_path / "graph.jsonl"
    file.write_text("{}\n")
    daemon.answers["POST", "/v1/import"] = problem(507, "The disk is full.")

    result = command_line.run("import", str(file))

    assert (result.exit_code, result.stderr) == (1, "Error: The disk is full.\n")


@pytest.mark.parametrize("command", ["import", "export"])
def test_an_unknown_suffix_is_wrong_usage(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path, command: str
) -> None:
    """A name that tells no format is refused before anything is asked or written."""
    file = tmp_path / "graph.xlsx"
    file.write_text("precious")

    result = command_line.run(command, str(file))

    assert result.exit_code == 2
    assert "has an unknown format. Use a" in " ".join(result.stderr.split())
    assert (daemon.requests, file.read_text()) == ([], "precious")


def test_import_without_a_daemon_is_told(
    command_line: CommandLine, tmp_path: Path
) -> None:
    """An import needs the daemon like any other command."""
    assert command_line.run("import", str(tmp_path)).exit_code == 3


def test_an_export_is_a_private_file(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path
) -> None:
    """The whole answer is written, readable by its owner only; nothing else is left."""
    daemon.put("bees", "Bees")
    file = tmp_path / "out" / "graph.jsonl"
    file.parent.mkdir()

    result = command_line.run("export", str(file))

    assert json.loads(file.read_text())["key"] == "bees"
    assert platform.is_private(file)
    assert [entry.name for entry in file.parent.iterdir()] == ["graph.jsonl"]
    assert result.stdout == f"Exported to {file} ({file.stat().st_size} bytes).\n"


@pytest.mark.parametrize("command", ["export", "backup"])
def test_what_is_there_is_replaced_only_by_force(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path, command: str
) -> None:
    """An existing file is left as it is unless --force is given."""
    daemon.answers["GET", f"/v1/{command}"] = Answer(200, b"new")
    file = tmp_path / "graph.jsonl"
    file.write_text("old")

    refused = command_line.run(command, str(file))
    assert (refused.exit_code, file.read_text()) == (4, "old")
    assert command_line.run(command, str(file), "--force").exit_code == 0
    assert file.read_text() == "new"


@pytest.mark.parametrize("command", ["export", "backup"])
def test_half_an_answer_leaves_no_file(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path, command: str
) -> None:
    """If the daemon stops meanwhile, neither a file nor a part of it appears."""
    daemon.answers["GET", f"/v1/{command}"] = Answer(200, b"half", declared=1000)
    folder = tmp_path / "out"
    folder.mkdir()

    result = command_line.run(command, str(folder / "graph.jsonl"))

    assert result.exit_code == 1
    assert list(folder.iterdir()) == []


@pytest.mark.parametrize("command", ["export", "backup"])
def test_what_a_killed_command_left_is_removed(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path, command: str
) -> None:
    """A file that another command still writes stays, and so do the person's files."""
    daemon.answers["GET", f"/v1/{command}"] = Answer(200, b"new")
    folder = tmp_path / "out"
    folder.mkdir()
    names = ("abandoned.unfinished", "written.unfinished", "mine")
    abandoned, written, mine = (folder / f".graph.jsonl.{name}" for name in names)
    for path in (abandoned, written, mine):
        path.touch()

    with written.open("rb") as other:
        platform.lock(other.fileno())
        result = command_line.run(command, str(folder / "graph.jsonl"))

    assert result.exit_code == 0
    assert set(folder.iterdir()) == {folder / "graph.jsonl", written, mine}


@pytest.mark.parametrize("name", ["notes/", "there"])
def test_a_folder_is_exported_unpacked(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path, name: str
) -> None:
    """A path that ends in a slash, or an empty folder, receives the notes."""
    (tmp_path / "there").mkdir()
    hidden = {".fractality/graph.jsonl": b"{}"}
    notes = archive(**hidden, **{"a.md": b"# A", "deep/b.md": b"# B"})
    daemon.answers["GET", "/v1/export"] = Answer(200, notes, "application/x-tar")

    result = command_line.run("export", str(tmp_path) + "/" + name)

    assert (result.exit_code, daemon.requests[0].query) == (0, {"format": "markdown"})
    assert (tmp_path / name / "deep" / "b.md").read_text() == "# B"
    assert (tmp_path / name / ".fractality" / "graph.jsonl").read_text() == "{}"
    assert result.stdout == f"Exported 2 notes to {tmp_path / name}.\n"


def test_a_folder_with_something_in_it_is_left_alone(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path
) -> None:
    """Only --force writes among what is there already."""
    (tmp_path / "mine.md").write_text("mine")
    daemon.answers["GET", "/v1/export"] = Answer(200, archive(**{"mine.md": b"new"}))

    assert command_line.run("export", str(tmp_path)).exit_code == 4
    assert (tmp_path / "mine.md").read_text() == "mine"
    assert command_line.run("export", str(tmp_path), "--force").exit_code == 0
    assert (tmp_path / "mine.md").read_text() == "new"


@pytest.mark.posix("symbolic links")
def test_an_export_follows_no_links(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path
) -> None:
    """Notes in whose way a symbolic link is are named; the others are written."""
    outside, folder = tmp_path / "outside", tmp_path / "notes"
    outside.mkdir()
    folder.mkdir()
    (outside / "a.md").write_text("precious")
    (folder / "a.md").symlink_to(outside / "a.md")
    (folder / "new.md").symlink_to(outside / "new.md")
    (folder / "deep").symlink_to(outside)
    names = ("a.md", "b.md", "new.md", "deep/a.md", "deep/er/c.md")
    daemon.answers["GET", "/v1/export"] = Answer(
        200, archive(**dict.fromkeys(names, b"exported"))
    )

    result = command_line.run("export", str(folder), "--force")

    assert [path.name for path in outside.iterdir()] == ["a.md"]
    assert (outside / "a.md").read_text() == "precious"
    assert (folder / "b.md").read_text() == "exported"
    assert (result.exit_code, result.stdout) == (1, f"Exported 1 note to {folder}.\n")
    assert result.stderr.splitlines() == [
        "Not written, because a symbolic link is in the way:",
        "  a.md",
        "  new.md",
        "  deep/a.md",
        "  deep/er/c.md",
    ]
    told = command_line.run("--json", "export", str(folder), "--force")
    assert (told.exit_code, json.loads(told.stdout)["left_out"]) == (
        1,
        ["a.md", "new.md", "deep/a.md", "deep/er/c.md"],
    )


def test_an_export_names_the_files_that_it_lacks(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path
) -> None:
    """Whoever deletes the home afterwards must know that a film is not in the copy."""
    missing = {".fractality/missing.jsonl": b'{"file":"film.mp4","key":"film"}\n'}
    files = archive(**{"a.md": b"# A", "boat.png": b"red"}, **missing)
    daemon.answers["GET", "/v1/export"] = Answer(200, files, "application/x-tar")
    folder = tmp_path / "notes"

    result = command_line.run("export", f"{folder}/")

    assert result.exit_code == 1
    assert result.stdout == f"Exported 1 note and 1 other file to {folder}.\n"
    assert result.stderr.endswith("a complete copy:\n  film.mp4\n")


def test_an_archive_cannot_write_outside_its_folder(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path
) -> None:
    """Names that lead out of the folder end the export."""
    daemon.answers["GET", "/v1/export"] = Answer(200, archive(**{"../out.md": b"x"}))

    result = command_line.run("export", str(tmp_path / "notes") + "/")

    assert result.exit_code == 1
    assert not (tmp_path / "out.md").exists()


def test_a_backup_is_private_and_exact(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path
) -> None:
    """The backup holds the bytes of the answer; its size is told."""
    content = bytes(range(256)) * 1000
    daemon.answers["GET", "/v1/backup"] = Answer(200, content)
    file = tmp_path / "graph.backup"

    assert command_line.json("backup", str(file)) == {
        "path": str(file),
        "bytes": 256_000,
    }
    assert file.read_bytes() == content
    assert platform.is_private(file)


def test_a_folder_that_is_missing_is_told(
    daemon: FakeDaemon, command_line: CommandLine, tmp_path: Path
) -> None:
    """A file that cannot be made is one sentence, not a traceback."""
    daemon.answers["GET", "/v1/backup"] = Answer(200, b"content")

    result = command_line.run("backup", str(tmp_path / "no" / "graph.backup"))

    assert result.exit_code == 1
    assert result.stderr.startswith("Error: No such file or directory: ")
