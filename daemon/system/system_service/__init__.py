"""Runs the daemon as a service of the operating system.

`manager` is the interface, implemented by `systemd` and `xdg_autostart` (Linux),
`launchd` (macOS) and `login_start` (Windows). Without systemd, `supervisor` restarts
the daemon and keeps its log. `launching` starts and stops the daemon on request. The
daemon's own features do not belong here.

Read first: `manager`, then `service`.
"""
