"""A list of statements is read as people save it."""

import pytest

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
