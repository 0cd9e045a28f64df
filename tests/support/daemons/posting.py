"""Posts notes to a circle through the API, as the preview offers them."""

from tests.support.daemons.daemons import node_path


def post_notes(circle, number, notes, *, whole=False):
    """Let a member write and post notes, which are given as texts by title."""
    api, route = circle.members[number].api, f"{circle.route}/note-posts"
    for title, text in notes.items():
        api.put_node(title, title)
        api.request("PUT", node_path(title, "/body"), content=text.encode())
    selection, consent = {"keys": [*notes]}, {"with_excerpts": True}
    fields = ["key", "title", "excerpt"]
    if whole:  # 0.8.0 refuses these fields
        selection["whole"] = consent["with_whole_notes"] = True
        fields.append("whole")
    rows = api.request("POST", f"{route}/preview", selection).document["items"]
    items = [{name: row[name] for name in fields} for row in rows]
    answer = api.request("POST", route, {"items": items, **consent})
    assert answer.status < 300, answer
