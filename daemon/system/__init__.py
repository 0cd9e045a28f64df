"""Sets the daemon up on a machine, and keeps it healthy.

`first_run` creates a device from the browser, `system_service` starts the daemon at
login, `backups` writes backups, and `doctor` diagnoses a home.
Read first: `doctor.doctor`.
"""
