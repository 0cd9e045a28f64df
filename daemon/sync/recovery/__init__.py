"""Creates a new device from the recovery phrase.

`recovering_home` builds the home from the phrase and the roster's statements. It
fetches these from a `source`: another device, a relay or a transfer folder. The keys
are recovered in `crdt.roster.recovery`.

Read first: `source`, then `recovering_home`.
"""
