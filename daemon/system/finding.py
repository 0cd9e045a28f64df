"""The result of one check by `doctor`."""

from collections.abc import Callable

import msgspec

from crdt.errors import FractalityError


class Finding(msgspec.Struct, frozen=True):
    """What was checked, the result and, if it failed, a fix."""

    ok: bool
    title: str
    detail: str
    fix: str | None = None


class CheckFailedError(FractalityError):
    """A check found something wrong."""


def check(title: str, examine: Callable[[], str], fix: str) -> Finding:
    """Return the detail from `examine`, or its error as a finding that needs `fix`."""
    try:
        return Finding(ok=True, title=title, detail=examine())
    except FractalityError as error:
        return Finding(ok=False, title=title, detail=str(error), fix=fix)
    except OSError as error:
        detail = f"{error.filename}: {error.strerror}."
        return Finding(ok=False, title=title, detail=detail, fix=fix)
