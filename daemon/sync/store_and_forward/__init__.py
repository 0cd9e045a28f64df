"""Accesses the places that hold encrypted data for offline devices.

These are mailboxes at relays (`box_client`) and transfer folders (`sealed_folder`).
`visits` is the polling loop for both, with retries and backoff. What to store there is
decided by the callers: transfer folders, attachments and circles.

Read first: `visits`, then `box_client` and `sealed_folder`.
"""
