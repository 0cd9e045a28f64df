"""Voting by guests, who take part in an open circle without being members.

`access` derives their link and one-time codes, `signed` verifies their votes and
proposals, and `report` combines these with the members' votes. HTTP and storage are in
`relay.guests`.

Specification: docs/protocol/guests.md. Read first: `signed`, then `report`.
"""
