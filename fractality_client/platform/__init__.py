"""Everything that differs between Linux, macOS and Windows, behind one interface.

Each system has a module that defines the same names; `posix` and `linux` document them.
No other code checks which system it runs on. The package is here because the client
needs it too, but it is not part of the client's public API. Every command imports it,
so slow libraries are imported only where they are used.

Read first: `posix`, then `linux`.
"""

import sys

if sys.platform == "win32":
    from fractality_client.platform.windows import *  # noqa: F403
elif sys.platform == "darwin":
    from fractality_client.platform.macos import *  # noqa: F403
else:
    from fractality_client.platform.linux import *  # noqa: F403
