"""Three people who share a folder, each with a real daemon."""

from tests.support.daemons.daemons import wait_until
from tests.support.daemons.households import files_of, run, save, share, vault
from tests.support.daemons.spaces import in_space, invite, wait_equal

NAMES = ("plan", "budget", "old", "draft", "open/list", "same")


def text_of(name):
    return f"The threshold of {name} is 0.5.\n\nWe meet on Monday.\n\nBring a pen.\n"


class Group:
    """Ada shares the folder `lab` with Ben and Cem."""

    def __init__(self, house):
        self.house = house
        self.ada, self.ben, self.cem = map(house.first, ("ada", "ben", "cem"))
        save(self.ada, {f"lab/{name}.md": text_of(name) for name in NAMES})
        house.keep_vaults(self.ada, self.ben, self.cem)
        self.space = share(self.ada, "lab")
        for each, name in ((self.ben, "Ben"), (self.cem, "Cem")):
            code = invite(self.ada, self.space, name)
            place = "--at", code["endpoint"], "--folder", vault(each) / "lab"
            run(each, "space", "join", code["code"], *place, "--yes")
        self.settle(self.ada, self.ben, self.cem)

    def api(self, daemon):
        return in_space(daemon, self.space)

    def settle(self, *daemons):
        def have_same_files():
            for each in daemons:
                self.api(each).request("POST", "/v1/sync", {"wait": True})
            first, *others = (files_of(each, "lab") for each in daemons)
            return all(each == first for each in others)

        wait_until(have_same_files)
        wait_equal(*map(self.api, daemons))

    def replace(self, daemon, name, old, new):
        path = vault(daemon) / "lab" / f"{name}.md"
        path.write_text(path.read_text().replace(old, new))

    def unseen(self, daemon):
        return self.api(daemon).get("/v1/unseen")

    def rows(self, daemon):
        return [
            (each["source"]["item"], each["kind"], *each["members"])
            for each in self.unseen(daemon)["items"]
        ]

    def key(self, daemon, name):
        items = self.unseen(daemon)["items"]
        return next(e["key"] for e in items if e["source"]["item"] == f"{name}.md")

    def difference(self, daemon, name):
        body = self.api(daemon).get(f"/v1/unseen/{self.key(daemon, name)}")["body"]
        return [(each["kind"], each["text"]) for each in body if each["kind"] != "same"]
