"""Adds the folder of the command to the user's PATH, or removes it: `add`, `remove`.

NSIS cannot do that safely: its strings end after 1,024 characters.
"""

import ntpath
import sys


def edited(path: str, folder: str, *, is_wanted: bool) -> str:
    """Return PATH with a folder first or absent, and all other entries as they are."""
    entries = path.split(";") if path else []
    own = ntpath.normcase(folder)
    others = [each for each in entries if ntpath.normcase(each).rstrip("\\") != own]
    return ";".join([folder, *others] if is_wanted else others)


if sys.platform == "win32" and __name__ == "__main__":
    import winreg

    with winreg.CreateKey(winreg.HKEY_CURRENT_USER, "Environment") as key:
        try:
            before, kind = winreg.QueryValueEx(key, "Path")
        except FileNotFoundError:
            before, kind = "", winreg.REG_EXPAND_SZ
        scripts = ntpath.join(sys.prefix, "Scripts")
        after = edited(before, scripts, is_wanted=sys.argv[1] == "add")
        winreg.SetValueEx(key, "Path", 0, kind, after)
