"""PDFs that 0.7.0 has indexed are read again."""

from contextlib import ExitStack

from tests.compat.programs import RELEASE_0_7, TODAY, released
from tests.support.daemons.daemons import wait_until
from tests.support.daemons.pdfs import pdf_page


def found(daemon, word):
    return daemon.api.get("/v1/search", q=word, mode="text")["items"]


def test_a_form_is_found_after_the_upgrade(tmp_path):
    """The rest of its page is found meanwhile."""
    home, vault, old = tmp_path / "home", tmp_path / "vault", released(RELEASE_0_7)
    vault.mkdir()
    field = "/Subtype/Widget/FT/Tx/T(a)/V(Orchard)"
    (vault / "form.pdf").write_bytes(pdf_page("(Street) Tj", field))
    old.init(home)
    with ExitStack() as ending:
        daemon = old.serve(ending, home)
        daemon.api.request("POST", "/v1/notes-folders", {"path": str(vault)})
        wait_until(lambda: found(daemon, "street"))
        assert found(daemon, "orchard") == []
        daemon.stop()

        daemon = TODAY.serve(ending, home)
        assert found(daemon, "street")
        wait_until(lambda: found(daemon, "orchard"))
