"""Method 1 of the vote analysis, with which `verify` checks files that name no method.

A published report and its hash cannot be converted, so the method stays. `sides` finds
its two opinion groups among members, and `sparse_sides` among members and guests.

Specification: docs/protocol/opinions-1.md. Read first: `first_method`.
"""
