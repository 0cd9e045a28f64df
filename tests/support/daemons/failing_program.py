"""The program, but each function that `FAILING` names raises a `KeyError` at first.

The variable has names such as `package.module:Class.method`, separated by spaces.
"""

import functools
import inspect
import os
import pkgutil
import sys

from daemon.attachments import exchange
from daemon.cli import main
from transport.file_sync import fetching

PROGRAM = (sys.executable, "-m", "tests.support.daemons.failing_program")
SECRET = "words of a note"
"""The text of each error, which no log may have."""


def _fail_once(name):
    owner_name, _, attribute = name.rpartition(".")
    owner = pkgutil.resolve_name(owner_name)
    original = getattr(owner, attribute)

    def fail():
        if not failed:
            failed.append(name)
            sys.stderr.write(f"injected: {name}\n")
            raise KeyError(SECRET)

    def call(*arguments, **options):
        fail()
        return original(*arguments, **options)

    async def await_call(*arguments, **options):
        return await call(*arguments, **options)

    failed = []
    wrapper = await_call if inspect.iscoroutinefunction(original) else call
    setattr(owner, attribute, functools.wraps(original)(wrapper))


if __name__ == "__main__":
    for each in os.environ["FAILING"].split():
        _fail_once(each)
    exchange._RETRY_TICKS, fetching.REST_MS = 1, 100  # noqa: SLF001  # no long waits
    main()
