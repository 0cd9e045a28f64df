"""Checks that the processor can run numpy, which would otherwise end the process."""

import os
import sys
from typing import Final

_X86_64_V2: Final = {"ssse3": 9, "sse4_1": 19, "sse4_2": 20, "popcnt": 23}
"""The features by their names in Linux, with their bits in ECX of CPUID leaf 1."""
_ECX: Final = 2


def is_too_old() -> bool:
    """Whether this is Linux on an x86-64 processor that lacks x86-64-v2."""
    if sys.platform == "linux" and os.uname().machine == "x86_64":
        return not _X86_64_V2.keys() <= _features()
    return False


def _features() -> set[str]:
    """Return the processor's features; all that are needed, if they are unknown."""
    import ctypes

    # glibc 2.33 and later ask the processor itself, which also holds in an emulator.
    if leaf := getattr(ctypes.CDLL(None), "__x86_get_cpuid_feature_leaf", None):
        leaf.restype = ctypes.POINTER(ctypes.c_uint)
        return {name for name, bit in _X86_64_V2.items() if leaf(0)[_ECX] >> bit & 1}
    try:
        with open("/proc/cpuinfo", encoding="ascii", errors="replace") as lines:
            return {
                *next((e.split() for e in lines if e.startswith("flags")), _X86_64_V2)
            }
    except OSError:
        return {*_X86_64_V2}
