"""The history from before sharing lasts as long as the shared note."""

from tests.support.daemons import later
from tests.support.daemons.daemons import environment, wait_until
from tests.support.daemons.device_groups import start
from tests.support.daemons.households import (
    household,
    run,
    save,
    share,
    vault,
    wait_calm,
)


def trash(daemon):
    return {e["key"] for e in daemon.api.get("/v1/nodes", trash="true")["items"]}


def test_a_copy_stays_in_the_trash_until_its_successor_is_erased():
    """Neither time nor emptying the trash ends it."""
    with household() as house:
        ada = house.first("ada")
        save(ada, {"family/Bread.md": "700 grams\n", "family/Pin.md": "1234\n"})
        house.keep_vaults(ada)
        wait_calm(ada)
        save(ada, {"family/Bread.md": "We buy it now.\n"})
        body = "GET", "/v1/nodes/family%2FBread/body"
        wait_until(lambda: b"buy" in ada.api.request(*body).content)
        space = share(ada)
        wait_calm(ada)
        run(ada, "erase", vault(ada) / "family/Pin.md", "--space", space, "--yes")
        run(ada, "erase", "--trash", "--yes")
        assert trash(ada) == {"family/Bread", "family/Pin"}

        ada.stop()
        ada.program, ada.variables = later.PROGRAM, environment(**{later.DAYS: "70"})
        start(ada)
        wait_until(lambda: trash(ada) == {"family/Bread"})
        run(ada, "restore-node", "family/Bread")
        route = "/v1/nodes/family%2FBread/history"
        first = ada.api.get(route)["items"][-2]["id"]
        assert "700 grams" in str(ada.api.get(f"{route}/{first}"))
