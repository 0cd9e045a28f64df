"""Each kind of example in Obsidian's help on search finds what that help says."""

import json
from pathlib import Path

import pytest

from daemon.programs.mcp_server import GraphTools
from fractality_client import GraphClient
from tests.support.daemons.command_line import CommandLine
from tests.support.daemons.daemons import Api, Daemon

NOTES = {
    "Club/spring": "---\nminutes: 3\nstate: Draft\nscore: 4.0\nhost:\n"
    "due: 2026-03-01T09:30\naliases: [Thaw, Early year]\n---\n"
    "A rehearsal of the choir, in private. #music/song",
    "Club/summer": "---\nminutes: 12\nstate: Drafted twice\nscore: 40\nhost: annulled\n"
    "due: 2026-07-15\naliases: []\n---\nA rehearsal of the band. A note. #hobby/music",
    "Club/autumn": "---\nminutes: '8'\nstate: Sent\nhost: ''\nnext step: book a hall\n"
    "aliases:\npaid: true\n---\nA rehearsal of choir and band, in private.",
    "Day book/2026-05-04": 'She wrote "well done" on the BlueDoor.\n\n`#music`',
    "Day book/loose": "Well, she wrote done on the bluedoor on 2026-05-05.",
    "Bread/line": "# Dough\n\nKnead the rye.",
    "Bread/block": "Knead it.\nAdd rye.",
    "Bread/section": "- Knead it.\n- Add rye.\n\n```sh\n# no heading\n```\n\nBake.",
    "Bread/apart": "Knead it.\n\n## Later\n\nAdd rye.",
    "Jobs/open": "Geese.\n\n- [ ] phone the roofer\n  about slates\n- [x] pay rent",
    "Jobs/done": "Ducks.\n\n> 1. [x] phone the baker\n\n- [-] write to Ada",
    "Jobs/geese": "Phone nobody.\n\n```\n- [ ] phone in code\n```\n\n- write a list",
}
FOUND = {
    '"wrote well done"': "2026-05-04",
    r'"wrote \"well done\" on"': "2026-05-04",
    '"- [ ] phone"': "open geese",
    "choir OR band": "spring summer autumn",
    "choir band OR geese ducks OR roofer slates": "autumn open",
    "rehearsal (choir OR band) private": "spring autumn",
    "rehearsal -choir": "summer",
    "rehearsal -choir -band": "",
    "rehearsal -(choir band)": "spring summer",
    "rehearsal -note": "spring autumn",
    "rehearsal -md -club": "spring summer autumn",
    "rehearsal -thaw": "summer autumn",
    "rehearsal -spring": "summer autumn",
    '"note"': "summer",
    "note OR ducks": "summer done",
    "file:.png -file -image -hash": "cover.png",
    "rehearsal [minutes:<5]": "spring",
    "rehearsal [minutes:>5]": "summer autumn",
    "knead [minutes:>5]": "",
    '[minutes:">5"]': "summer autumn",
    "[minutes:>=8 <12]": "autumn",
    "[due:>2026-03-01]": "summer",
    "[due:<=2026-03-01]": "spring",
    "file:.png": "cover.png",
    "file:202605 OR file:2026-05": "2026-05-04",
    'path:"Day book/2026-05"': "2026-05-04",
    "path:(club -summer)": "spring autumn",
    'content:"the choir"': "spring",
    "content:geese": "open",
    "phone -content:geese": "done geese",
    "match-case:BlueDoor": "2026-05-04",
    "bluedoor -match-case:BlueDoor": "loose",
    "ignore-case:BLUEDOOR": "2026-05-04 loose",
    "match-case:(Well ignore-case:SHE)": "loose",
    "match-case:path:club": "",
    "tag:#music": "spring",
    "tag:(music OR hobby)": "spring summer",
    "line:(knead rye)": "line",
    "line:(knead -rye)": "block section apart",
    "knead -line:(knead rye)": "block section apart",
    "block:(knead rye)": "line block",
    "section:(knead rye)": "line block section",
    "section:(rye bake)": "section",
    "section:(later line:(add rye))": "apart",
    "task:phone": "open done",
    "task:(roofer OR write)": "open done",
    "task:(phone slates)": "open",
    "task:(phone rent)": "",
    "task-todo:phone": "open",
    "task-done:phone": "done",
    "task-done:write": "done",
    'task-todo:""': "open",
    'task-done:""': "open done",
    "[aliases]": "spring summer autumn",
    "[aliases:Thaw]": "spring",
    '[aliases:"early year"]': "spring",
    "[aliases:null]": "autumn",
    "[host:null]": "spring",
    '[host:""]': "autumn",
    "[state:Draft OR Sent]": "spring summer autumn",
    "[state:(twice OR Sent)]": "summer autumn",
    '[state:"Draft"]': "spring",
    "[state:-draft]": "autumn",
    "[score:4]": "spring",
    "[paid:true]": "autumn",
    "[next step:hall]": "autumn",
    '[("next step" OR score)]': "spring summer autumn",
    "[/^sc/:40]": "summer",
    "[state:/^[a-d]raft$/]": "spring",
    "[file]": "",
    r"/\d{4}-05-\d{2}/": "2026-05-04 loose",
    r"path:/\d{4}-\d{2}-\d{2}/": "2026-05-04",
    r"task:/^pay\b/": "open",
    "match-case:/Blue[A-Z]/": "2026-05-04",
}
REMARKS = {
    "(choir OR": "search.malformed",
    "task:": "search.malformed",
    "/(?R)/": "search.bad_regular_expression",
    "tag:/mus/": "search.misplaced_operator",
    "line:(rye tag:music)": "search.misplaced_operator",
    "task:[state]": "search.misplaced_operator",
    "rehearsal -2026": "search.negative_number",
    "choir OR " * 40 + "band": "search.too_many_operators",
    "Plan [draft]": "search.title_with_operators",
}


@pytest.fixture(scope="module")
def vault(daemon: Daemon, tmp_path_factory: pytest.TempPathFactory) -> Api:
    """Import the notes, and a picture."""
    root = tmp_path_factory.mktemp("vault")
    for name, text in {**NOTES, "Plan [draft]": "![[cover.png]]"}.items():
        path = root / f"{name}.md"
        path.parent.mkdir(exist_ok=True)
        path.write_text(text, "utf-8")
    (root / "cover.png").write_bytes(b"\x89PNG\r\n\x1a\n")
    CommandLine(daemon.home).run("import", str(root))
    return daemon.api


def test_operators_find_what_obsidian_describes(vault: Api) -> None:
    """And none of them needs a remark."""
    answers = {
        query: vault.get("/v1/search", q=query, mode="text", syntax="operators")
        for query in FOUND
    }

    assert {
        query: {Path(hit["node"]["key"]).name for hit in answer["items"]}
        for query, answer in answers.items()
    } == {query: {*names.split()} for query, names in FOUND.items()}
    assert [query for query, answer in answers.items() if answer["remark"]] == []
    assert all(e["has_all_words"] for each in answers.values() for e in each["items"])


def test_what_is_not_applied_gets_a_remark(vault: Api) -> None:
    """With a code, by which the web app translates it."""
    answers = {q: vault.get("/v1/search", q=q, syntax="operators") for q in REMARKS}

    assert {q: e["messages"]["remark"]["code"] for q, e in answers.items()} == REMARKS
    assert vault.get("/v1/search", q="choir (band)")["remark"] is None


@pytest.mark.usefixtures("vault")
def test_the_command_and_the_assistant_pass_a_remark_on(daemon: Daemon) -> None:
    """They read no operators by default, and say so."""
    line = CommandLine(daemon.home)
    tools = GraphTools(lambda: GraphClient.of_home(daemon.home))

    applied = line.run("search", "--keys", "--syntax", "operators", "task-todo:phone")
    notice, hits = tools.search("tag:/mus/ ducks", syntax="operators").split("\n")[:2]

    assert (applied.stdout, applied.stderr) == ("Jobs/open\n", "")
    assert "--syntax operators" in line.run("search", "task-todo:phone").stderr
    assert "option 'syntax'" in tools.search("task-todo:phone")
    assert "/mus/ is not supported inside tag:" in notice
    assert "Jobs/done" in [each["key"] for each in json.loads(hits)]
