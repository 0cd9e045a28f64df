"""All that differs between Linux, macOS and Windows, behind one interface.

No other code asks which system it runs on. Each system has a file with the same names.
The package lies here because the client needs it, too; programs must not use it. Every
command imports it, so slow libraries are imported where they are used.
Read first: `posix`, which says what each name does, then `linux`.
"""

import sys

if sys.platform == "win32":
    from fractality_client.platform.windows import *  # noqa: F403
elif sys.platform == "darwin":
    from fractality_client.platform.macos import *  # noqa: F403
else:
    from fractality_client.platform.linux import *  # noqa: F403
