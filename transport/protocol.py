"""The protocol number, which programs compare before they exchange anything.

Devices, relays and phones sync only if their numbers are equal. So raise it for every
change that an earlier program would misread or mishandle, and write no code for such a
program. The number is never stored or signed: stored formats have their own versions.
"""

from typing import Final

PROTOCOL: Final = 2
