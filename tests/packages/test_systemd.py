"""The .deb on a computer with a real systemd."""

from tests.systemd.computer import booted

PACKAGED = "/usr/bin/fractality"


def test_services_are_taken_over_restarted_and_removed(packages, tmp_path):
    """Ada has a service from a virtual environment, and a second home without one."""
    install = f"dpkg --install /opt/fractality/dist/{packages.deb.name}"
    main_pid = "systemctl --user show fractality --value --property MainPID"
    second = f"FRACTALITY_PORT=0 FRACTALITY_PEER_PORT=0 {PACKAGED} --home 'second home'"
    with booted(tmp_path) as root:
        ada = root.log_in()
        ada("fractality init --json; fractality service install; fractality add Roof")
        root(install)

        ada(f"{PACKAGED} open --start --no-browser")
        before = ada(main_pid)
        assert root(f"readlink /proc/{before}/exe").startswith("/usr/lib/fractality/")
        assert ada("ls .local/share/applications") == ""

        ada(f"{second} init --json; {second} open --start --no-browser")
        # Like a graphical installer, in a unit whose processes all end with it.
        root(f"systemd-run --wait {install}")
        assert ada(main_pid) not in {before, "0"}
        assert "Roof" in ada(f"{PACKAGED} list")
        ada(f"{second} add Wheel")

        root("dpkg --remove fractality")
        assert ada("find . -name fractality.service -or -name run.json") == ""
