"""The usual roots of faults, each with the steps that can lead to it.

No law depends on this table.
"""

ROOTS = {
    "moves between spaces": (
        "move_note",
        "move_renamed",
        "move_edited",
        "move_rewritten",
        "shorten_and_move",
        "move_twice",
        "move_and_reuse_name",
        "move_folder",
        "move_all_files",
    ),
    "restores": ("restore",),
    "stale saves": ("save_stale", "save_stale_twice", "save_stale_late"),
    "erasing": ("erase",),
    "sharing and joining again": (
        "share",
        "unshare",
        "revoke",
        "remove_member",
        "remove_member_now",
    ),
    "renames": ("swap_names",),
    "retyped lines": ("retype_line",),
}


def likely_root(story):
    """Return the first root that has a step of a story. A long story has several."""
    kinds = {each.kind for each in story.steps}
    return next((each for each in ROOTS if kinds & {*ROOTS[each]}), "unknown")
