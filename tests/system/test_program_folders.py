"""The person is told when a program cannot use one of its folders."""

from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.households import household, save, share, vault, wait_calm


def notices(daemon):
    entries = daemon.api.get("/v1/attention")["items"]
    return {e["subject"]: e["cause"] for e in entries if e["kind"] == "program"}


def test_a_typo_a_rename_and_sharing_are_told():
    """Both lists name the folder, and no scope changes."""
    with household() as house:
        ada = house.first("ada")
        house.keep_vaults(ada)
        save(ada, {"Work/Plan.md": "a", "family/Trip.md": "b", "Diary.md": "c"})
        wait_until(lambda: ada.api.get("/v1/named", name="Trip")["keys"])
        wait_calm(ada)
        line = CommandLine(ada.home)

        def add(name, folder):
            return line.run("programs", "add", name, "--folder", folder).output

        assert "Wrok does not exist" in add("typo", "Wrok")
        line.run("programs", "remove", "typo")
        folders = {"work": "Work", "trips": "family", "all": str(vault(ada))}
        assert not any("exist" in add(*each) for each in folders.items())
        granted = [e["folders"] for e in ada.api.get("/v1/programs")["items"]]
        assert notices(ada) == {}

        (vault(ada) / "Work").rename(vault(ada) / "Job")
        wait_until(lambda: "Work does not exist" in notices(ada).get("work", ""))
        share(ada)
        wait_until(lambda: notices(ada).keys() == folders.keys())

        assert [e["folders"] for e in ada.api.get("/v1/programs")["items"]] == granted
        listed = line.run("programs", "list").output
        assert listed.count("family is in a shared space now") == 2
        add("later", str(vault(ada)))
        assert notices(ada).keys() == folders.keys()
