"""Makes backups, watches the event loop, and diagnoses faults (`doctor`).

What the daemon does for its person does not belong here. Read first: `doctor`.
"""
