"""Interactive prompts.

Rule: only what is typed after a question has appeared can answer it. So what was typed
before, while a command was busy, is thrown away.
"""

import sys
from collections.abc import Callable, Collection

import click

from crdt.errors import InvalidError
from daemon.cli.output import hint
from daemon.cli.text import safe_line
from daemon.client import ProblemError
from fractality_client import platform


def confirm(question: str, *, err: bool = True) -> bool:
    """Ask a question of yes or no; return whether the answer is yes."""
    _drop_typed()
    return click.confirm(question, err=err)


def choose(question: str, letters: Collection[str]) -> str | None:
    """Prompt for one of `letters`; return None for an empty line or end of input."""
    _drop_typed()
    while True:
        click.echo(f"{question}: ", nl=False, err=True)
        answer = sys.stdin.readline().strip().lower()[:1]
        if not answer or answer in letters:
            return answer or None


def with_source[Result](
    send: Callable[[str | None], Result], source: str | None, *, may_ask: bool
) -> Result:
    """Call `send(source)`; if the daemon finds the source ambiguous, prompt
    and retry.
    """
    try:
        return send(source)
    except ProblemError as error:
        sources = error.document.get("sources")
        if not (sources and may_ask and sys.stdin.isatty()):
            raise
        names = [*sources, error.document["new_source"]]
    lines = [f"Merge it into the existing source '{each}'" for each in sources]
    lines.append(f"Keep it separate, as the new source '{names[-1]}'")
    click.echo(
        "It is unclear which source this belongs to. Nothing was changed yet.", err=True
    )
    for number, line in enumerate(lines, start=1):
        click.echo(f"  {number}  {safe_line(line)}", err=True)
    _drop_typed()
    chosen = click.prompt(
        "Enter a number", type=click.IntRange(1, len(names)), err=True
    )
    return send(names[chosen - 1])


def ask_present_passphrase() -> str:
    _drop_typed()
    answer: str = click.prompt("Current passphrase", hide_input=True, err=True)
    return answer


def ask_new_passphrase() -> str:
    """Ask twice for a new passphrase."""
    _drop_typed()
    answer: str = click.prompt(
        "New passphrase", hide_input=True, confirmation_prompt=True, err=True
    )
    return answer


def read_words(what: str = "your recovery phrase") -> str:
    """Read a recovery phrase from stdin, also in `init`'s layout. `what` names it in
    the prompt; raises `InvalidError` unless it has 24 words.
    """
    from crdt.keys.phrase import WORD_COUNT, is_all_typed, words_in

    if sys.stdin.isatty():
        hint(f"Type or paste {what} (24 words), on one or more lines:")
    text = ""
    while not is_all_typed(text) and (line := sys.stdin.readline()):
        text += line
    words = words_in(text)
    if len(words) != WORD_COUNT:
        raise InvalidError("words", f"must be {WORD_COUNT} words, not {len(words)}")
    return " ".join(words)


def _drop_typed() -> None:
    """Discard typed-ahead terminal input; input from a pipe or a file is kept."""
    if sys.stdin.isatty():
        platform.drop_typed()
