"""Each terminal has the numbers of its own last list."""

from daemon.core.shown_numbers import MAX_TERMINALS, ShownNumbers


def test_the_last_list_of_a_terminal_counts() -> None:
    """Numbers begin with 1; those of another terminal are not mixed in."""
    numbers = ShownNumbers()
    numbers.show("a", ["old", "older"])
    numbers.show("b", ["weir"])
    numbers.show("a", ["mill"])

    assert (numbers.key("a", 1), numbers.key("b", 1)) == ("mill", "weir")
    assert [numbers.key("a", wrong) for wrong in (-1, 0, 2)] == [None] * 3
    assert numbers.key("c", 1) is None


def test_few_terminals_are_remembered() -> None:
    """The one that has listed nothing for longest is forgotten."""
    numbers = ShownNumbers()
    for terminal in range(MAX_TERMINALS):
        numbers.show(str(terminal), ["mill"])
    numbers.show("0", ["weir"])
    numbers.show("new", ["mill"])

    found = [numbers.key(each, 1) for each in ("0", "1", "2", "new")]
    assert found == ["weir", None, "mill", "mill"]
