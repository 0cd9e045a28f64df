"""What POSIX can do to a process; tests that set limits are marked `posix`."""

from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager

KILL = 9
"""`SIGKILL`. Windows lacks the name; there it becomes the exit status."""


@contextmanager
def limited(name: str, most: int) -> Iterator[None]:
    """Lower a limit of the module `resource` for a while."""
    import resource

    soft, hard = resource.getrlimit(getattr(resource, name))
    resource.setrlimit(getattr(resource, name), (most, hard))
    try:
        yield
    finally:
        resource.setrlimit(getattr(resource, name), (soft, hard))


def files_up_to(byte_count: int) -> AbstractContextManager[None]:
    """Let no file of this process grow beyond so many bytes."""
    return limited("RLIMIT_FSIZE", byte_count)
