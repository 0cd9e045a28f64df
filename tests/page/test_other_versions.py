"""What could not be merged is named until the person has deleted it."""

from playwright.sync_api import expect

from tests.compat.programs import TODAY
from tests.support.daemons.browser import NARROW, keep_picture, signed_in
from tests.support.daemons.daemons import node_path, serving


def test_the_page_and_the_status_name_another_version(browser, tmp_path):
    """A link leads to it."""
    with serving(tmp_path / "home") as daemon, signed_in(browser, daemon.api) as page:
        look(page, daemon)


def look(page, daemon):
    api, key = daemon.api, "plan"
    drawing = '```json\n{"shapes": [%s]}\n```\n'
    api.put_node(key)
    api.request("PUT", "/v1/nodes/plan/body", content=(drawing % "1").encode())
    read = {"If-Match": api.request("GET", "/v1/nodes/plan/body").headers["etag"]}
    for shapes in ("1, 2", "1, 3"):
        content = (drawing % shapes).encode()
        api.request("PUT", "/v1/nodes/plan/body", content=content, headers=read)

    (other,) = api.get("/v1/status")["other_versions"]
    card = page.get_by_role("region", name="Other versions")
    expect(card).to_contain_text("both versions were kept")
    keep_picture(page, "other-versions")
    page.set_viewport_size({"width": NARROW[0], "height": NARROW[1]})
    keep_picture(page, "other-versions-narrow")
    assert other in TODAY.run(daemon.home, "status").stdout
    card.get_by_role("link").click()
    expect(page.get_by_text("[1, 3]")).to_be_visible()

    api.request("DELETE", node_path(other))
    page.keyboard.press("Escape")
    expect(card).to_have_count(0)
    assert api.get("/v1/status")["other_versions"] == []
