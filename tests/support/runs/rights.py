"""Opens a file to others, by modes or by a list of rights."""

import sys
from pathlib import Path


def let_all_read(path: Path) -> None:
    if sys.platform != "win32":
        path.chmod(0o755 if path.is_dir() else 0o644)
        return
    import ctypes

    security, rights = ctypes.windll.advapi32, ctypes.c_void_p()
    read = security.ConvertStringSecurityDescriptorToSecurityDescriptorW
    assert read("D:P(A;;FA;;;WD)", 1, ctypes.byref(rights), None)
    assert security.SetFileSecurityW(str(path), 4, rights)
