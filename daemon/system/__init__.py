"""Sets the daemon up on a machine, and keeps it healthy.

`first_run` creates a device from the browser, and `system_service` starts the daemon at
login. `backups` writes backups, `doctor` diagnoses a home, and `manual` renders the
manual. Code that differs by operating system is in `fractality_client.platform`, except
for the service managers.

Read first: `doctor.doctor`.
"""
