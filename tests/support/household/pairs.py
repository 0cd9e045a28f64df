"""Enumerates the stories in which two acts meet on one note.

A story's name is `WHO/MODE/FIRST+SECOND`, such as `members/apart/move_note+add_line`.
A transition stands between the two acts, with the computer that goes through it.
"""

import zlib
from itertools import combinations_with_replacement, product

from tests.support.household.stories import Step, Story

_MOVES = (
    "move_note",
    "move_renamed",
    "move_edited",
    "shorten_and_move",
    "move_folder",
    "move_all_files",
)
_COMMANDS = ("rename_with_links", "erase")
"""They need a running daemon."""
ACTS = (
    "add_line",
    "replace_line",
    "replace_last_line",
    "move_line",
    "delete_line",
    "retype_line",
    "undo_change",
    "type_former_value",
    "git_stash",
    "change_attachment",
    "fill_template",
    "rename_note",
    "swap_names",
    "reuse_name",
    "rename_folder",
    *_MOVES,
    "move_twice",
    "move_vault",
    "delete_note",
    "delete_and_create",
    "delete_folder",
    *_COMMANDS,
)
STALE_SAVES = ("save_stale", "save_stale_twice", "save_stale_late")
"""They differ from `add_line` only if the other act has arrived."""
_WHO = {
    "own-private": ("own-ada", ("ada0", "ada1")),
    "own-shared": ("box1", ("ada0", "ada1")),
    "members": ("box1", ("ada0", "bob0")),
}
_MODES = {"connected": (), "apart": ("part",), "stopped": ("stop",)}
"""The steps that the second computer takes before both acts."""
_TRANSITIONS = {
    "restoring": (["restore"], []),
    "joining_again": (["revoke"], []),
    "unsharing": (["unshare"], []),
    "sharing_again": (["unshare"], ["share"]),
    "inviting_again": (["remove_member_now"], []),
}
"""The steps before and after the second act. The last rest joins or invites again."""
_EDITS_OF_ONE_VALUE = (
    ("replace_line", "replace_line"),
    ("replace_line", "type_former_value"),
    ("replace_line", "delete_line"),
    ("delete_line", "replace_line"),
)


def all_pairs():
    """Return the stories by name."""
    return dict([*_two_acts(), *_after_moving_in(), *_around_transitions()])


def _two_acts():
    # Without a connection, and in a race, neither act comes before the other.
    unordered = [*combinations_with_replacement(ACTS, 2)]
    acts = {
        "connected": [*unordered, *product(ACTS, STALE_SAVES)],
        "apart": unordered,
        "stopped": [*product(ACTS, (each for each in ACTS if each not in _COMMANDS))],
    }
    for (who, (folder, computers)), mode in product(_WHO.items(), _MODES):
        for first, second in acts[mode]:
            name = f"{who}/{mode}/{first}+{second}"
            # Ties go by the ids of devices, so each computer takes each part in turn.
            one, other = computers[:: 1 if _seed(name) % 2 else -1]
            steps = [(other, each) for each in _MODES[mode]]
            steps += [(one, first), (other, second)]
            yield (
                name,
                _story(name, folder, steps + [(one, "wait")] * len(_MODES[mode])),
            )


def _after_moving_in():
    """A member can act on a private note only when it has been moved in."""
    for first, second in product(_MOVES, ACTS):
        name = f"members-private/connected/{first}+{second}"
        steps = ("ada0", first), ("bob0", "wait"), ("bob0", second)
        yield name, _story(name, "own-ada", steps)


def _around_transitions():
    cases = product(_WHO.items(), _MODES, _TRANSITIONS.items(), _EDITS_OF_ONE_VALUE)
    for (who, (folder, (one, other))), mode, (transition, kinds), acts in cases:
        if folder != "box1" and transition not in ("restoring", "joining_again"):
            continue
        for subject in (one,) if transition == "inviting_again" else (one, other):
            name = f"{who}/{mode}/{acts[0]}+{transition}@{subject}+{acts[1]}"
            before, after = ([(subject, kind) for kind in each] for each in kinds)
            steps = [(other, each) for each in _MODES[mode]]
            steps += [(other, acts[0]), *before, (one, acts[1]), *after]
            yield name, _story(name, folder, steps)


def _seed(name):
    return zlib.crc32(name.encode()) % 10_000


def _story(name, folder, steps):
    setting = {"plans": folder, "aim": "note", "schedule": str(_seed(name))}
    setting |= {"files": "30"} if "move_all_files" in name else {}
    return Story(tuple(Step(*each, _seed(f"{name} {each}")) for each in steps), setting)
