"""People follow the advice in their lists of what needs attention."""

import re
import time
from pathlib import Path

from tests.support.household.laws import require
from tests.support.household.notes import note_of

_CALM_SECONDS = 90


def code_of(entry):
    return entry.get("messages", {}).get("cause", {}).get("code")


def wait_calm(house, is_still):
    """Follow all advice, until no list has more than notices and `is_still` holds.

    Return each computer's notices.
    """
    deadline, seen = time.monotonic() + _CALM_SECONDS, []
    while True:
        lists = {each: each.items("/v1/attention") for each in house.computers}
        entries = [
            (each, entry)
            for each in house.computers
            for entry in lists[each]
            if entry["level"] != "notice" or entry["kind"] == "revocation"
        ]
        for computer, entry in entries:
            if (computer, entry) in seen:  # a renamed folder is missing for a moment
                _follow(house, computer, entry)
        if is_still(is_well=not entries):
            return lists
        seen, told = (
            entries,
            [(e.name, at["subject"], at["cause"]) for e, at in entries],
        )
        require(time.monotonic() < deadline, "truth: no advice brings rest", told)


def _follow(house, one, entry):
    """Do what an entry advises first. A question must have a reason."""
    code, path, has_reason = code_of(entry), entry["subject"], True
    space = ("--space", entry["space"]) if entry["space"] else ()
    if code == "notes_folder.was_ignored":
        has_reason = one.has_ignored
        _answer_ignored(one, entry, space)
    elif entry["kind"] == "shared_folder":  # else it is written within minutes
        one.run("sync", *space, check=False)
    elif code in ("attention.removed", "attention.expelled"):
        one.run("space", "follow", entry["space"], check=False)
    elif code == "folder.paused_since_restore":
        one.run("folder", "resume", path, *space, check=False)
    elif code == "attention.marker_stray" and one.is_resuming:
        has_reason = not one.backup_knows_sharing
        to = "--to", re.search(r"--to (\w+)", entry["fix"])[1]
        one.run("space", "share", path, *to, "--yes", check=False)
    elif code == "notes_folder.erased":
        has_reason = house.has_erased
        _answer_erased(house, one, entry, space)
    elif code in ("notes_folder.files_gone", "notes_folder.thoughts_deleted"):
        has_reason = house.model.is_mostly_deleting()
        one.run("folder", "resume", path, "--deleted", *space, check=False)
    elif entry["kind"] == "deletion":
        has_reason = house.model.is_mostly_deleting()
        # Another computer of the person may have answered meanwhile.
        one.run("deletions", path, "--delete", *space, check=False)
    if not has_reason:
        house.needless_questions.append(f"{one.name}, {path}: {entry['cause']}")


def _folder(one, entry):
    folders = one.items("/v1/notes-folders", entry["space"])
    found = (each for each in folders if each["path"] == entry["subject"])
    return next(found, {"path": "", "left_out": {}, "erased_files": []})


def _answer_ignored(one, entry, space):
    """Give the secret files patterns again. Share the others."""
    top, named = Path(entry["subject"]).name, _folder(one, entry)["left_out"]
    if secrets := [f"{top}/{at}" for at in named if note_of(at) in one.left_out]:
        one.ignore(*(f"/{at}" for at in secrets if not one.ignores(at)))
    elif named:
        one.run("folder", "resume", entry["subject"], "--sync-ignored", *space)


def _answer_erased(house, one, entry, space):
    """Delete the files if people did delete them. Else sync them again."""
    folder = _folder(one, entry)
    texts = {e: Path(folder["path"], e).read_text() for e in folder["erased_files"]}
    are_deleted = all(house.model.is_deleted(*each) for each in texts.items())
    for each in () if are_deleted else texts.items():
        house.model.take_back_erasure(*each)
    flag = "--delete-erased" if are_deleted else "--sync-erased"
    one.run("folder", "resume", entry["subject"], flag, *space, check=False)
