"""A list of statements is read as people save it."""

import pytest

from consensus.guests.polis_export import cell_of_text
from crdt.errors import InvalidError
from daemon.cli.commands.circles.post_lists import statements_in


@pytest.mark.parametrize(
    ("content", "is_table"),
    [
        ("Trees, please\r\n\r\n 1. Mai frei \r\n", False),
        ("- Trees, please\r- 1. Mai frei", False),
        ("Statement\nTrees, please\n1. Mai frei", True),
        ('sep=;\nid;Text\n1;"Trees,\nplease"\n;\n2;1. Mai frei', True),
        ('moderated,comment-body\n1,"Trees, please"\n-1,Spam\n0,1. Mai frei', True),
    ],
)
def test_the_same_statements(content, is_table):
    """However the list was saved."""
    assert statements_in(content, is_table=is_table) == ["Trees, please", "1. Mai frei"]


@pytest.mark.parametrize("content", ["", "a,b\n1,2", "text\n", 'text\n"open\nnext'])
def test_a_table_without_statements_is_refused(content):
    """Its other columns are not posted."""
    with pytest.raises(InvalidError):
        statements_in(content, is_table=True)


@pytest.mark.parametrize(
    ("content", "said"),
    [
        ("id,statement\n1,Ferry\n2,Bridge, but no toll", "line 3 has more cells"),
        ("\nsep=,\nid,text,\n1,Ferry,,\n2,Bridge, no toll", "line 5 has more cells"),
        ("id,statement\n1,Ferry\nBridge", "line 3 ends before"),
        ("text,Text\nFerry,Bridge", "several columns"),
    ],
)
def test_no_cell_is_dropped(content, said):
    """The refusal names the line."""
    with pytest.raises(InvalidError, match=said):
        statements_in(content, is_table=True)


@pytest.mark.parametrize(
    "texts", [["-5 degrees", "+1", "'=quoted", "'tis so", "a"], ["- one", "- two"]]
)
def test_an_export_is_read_back_unchanged(texts):
    """The apostrophe that protects a spreadsheet is no part of a statement."""
    table = "\n".join(["comment-body", *map(cell_of_text, texts)])

    assert not any(line.startswith(("-", "+")) for line in table.splitlines())
    assert statements_in(table, is_table=True) == texts
