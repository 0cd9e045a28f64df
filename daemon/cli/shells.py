"""Answers bash, zsh and fish when they ask what Tab should insert.

Rule: a key is anybody's text. Whatever is in it, it reaches the command as one argument
and unchanged, and the shell runs nothing of it. click's own scripts do not keep this.

People keep a script in a file, so those that click printed for 0.1 are answered, too.
"""

import os
import re
from typing import Any, Final

import msgspec
from click import shell_completion
from click.shell_completion import CompletionItem

from daemon.cli.text import safe_line

_LINE: Final = "_FRACTALITY_LINE"
"""bash: the command up to the cursor."""
_WORD: Final = "_FRACTALITY_WORD"
"""bash: the end of the line that it will replace. fish: the word at the cursor."""
_WORDS: Final = "_FRACTALITY_WORDS"
"""fish: the words before the word at the cursor, one on each line."""

_BASH: Final = """\
%(complete_func)s() {
    local line
    COMPREPLY=()
    while IFS= read -r line; do
        case $line in
            dir,*) compopt -o dirnames ;;
            file,*) compopt -o default ;;
            plain,*) COMPREPLY+=("${line#plain,}") ;;
        esac
    done < <(_FRACTALITY_LINE="${COMP_LINE:0:COMP_POINT}" _FRACTALITY_WORD="$2" \\
        %(complete_var)s=bash_complete command "$1")
}

complete -o nosort -F %(complete_func)s %(prog_name)s
"""
_FISH: Final = """\
function %(complete_func)s
    set -lx _FRACTALITY_WORDS (commandline -opc | string collect)
    set -lx _FRACTALITY_WORD (commandline -ct | string unescape | string collect)
    for line in (%(complete_var)s=fish_complete %(prog_name)s)
        set -l parts (string split --max 1 , -- $line)
        switch "$parts[1]"
            case dir
                __fish_complete_directories $parts[2]
            case file
                __fish_complete_path $parts[2]
            case plain
                printf '%%s\\n' $parts[2]
        end
    end
end

complete --no-files --command %(prog_name)s --arguments "(%(complete_func)s)"
"""

_SPECIAL: Final = re.compile(r"[^\w%+,./\x80-\U0010ffff-]")
"""The characters that are special to bash, or that end a word for completion."""
_SPECIAL_IN_DOUBLE_QUOTES: Final = '$`"\\'


class TypedLine(msgspec.Struct, frozen=True):
    """The beginning of a command, as bash reads it."""

    parts: list[str]
    """Its words, without quotes. The last one is being typed, and may be empty."""
    quote: str
    """The quote that is still open, if any."""


def read_bash_line(line: str) -> TypedLine:
    """Split the beginning of a command into words. Nothing is expanded."""
    words, quote, is_begun = [""], "", False
    characters = iter(line)
    for each in characters:
        if each in " \t\n" and not quote:
            words += [""] * is_begun
            is_begun = False
            continue
        is_begun = True
        if each == "\\" and quote != "'":
            escaped = next(characters, "")
            stays = quote and escaped not in _SPECIAL_IN_DOUBLE_QUOTES
            words[-1] += each + escaped if stays else escaped
        elif each == quote:
            quote = ""
        elif each in "'\"" and not quote:
            quote = each
        else:
            words[-1] += each
    return TypedLine(words, quote)


def quoted_for_bash(text: str, quote: str) -> str:
    """Return what readline has to insert for `text`, after the open `quote` if any."""
    if not quote:
        return _SPECIAL.sub(r"\\\g<0>", text)
    if quote == "'":
        inside = text.replace("'", r"'\''")
    else:  # between double quotes, no backslash keeps `!` from the history
        inside = re.sub(r'[$`"\\]', r"\\\g<0>", text).replace("!", r'"\!"')
    # readline takes a quote at either end for the one that opens or closes the word.
    return quote * inside.startswith(quote) + inside + quote * inside.endswith(quote)


class _WholeWords(shell_completion.ShellComplete):
    """Shell completion that keeps an `--option=` prefix and escapes descriptions."""

    def get_completions(
        self, args: list[str], incomplete: str
    ) -> list[CompletionItem[str]]:
        """Return the completions of `incomplete`."""
        option, equals, _ = incomplete.partition("=")
        before = option + equals if equals and option.startswith("-") else ""
        return [
            CompletionItem(
                before + each.value if each.type == "plain" else each.value,
                each.type,
                each.help and safe_line(each.help),
            )
            for each in super().get_completions(args, incomplete)
        ]


class Bash(_WholeWords, shell_completion.BashComplete):
    """Completion for bash, which inserts text verbatim, so it is quoted here."""

    source_template = _BASH

    def complete(self) -> str:
        """Return a line for each text that can replace the word at the cursor."""
        if _LINE not in os.environ:
            return self._for_clicks_script()
        line = os.environ[_LINE]
        *before, incomplete = read_bash_line(line).parts
        # bash replaces only what follows an open quote, a colon and the like.
        kept = read_bash_line(line.removesuffix(os.environ[_WORD]))
        begun = kept.parts[-1]
        return "\n".join(
            f"{each.type},{quoted_for_bash(each.value[len(begun) :], kept.quote)}"
            for each in self.get_completions(before[1:], incomplete)
            if each.type != "plain" or each.value.startswith(begun)
        )

    def _for_clicks_script(self) -> str:
        """Return completions for click's own bash script, which removes backslashes
        once and expands globs.

        It does not report which quote is open, so after a quote it gets plain words
        only.
        """
        has_quote = re.search("['\"]", os.environ["COMP_WORDS"])
        unfit = _SPECIAL if has_quote else re.compile(r"[*?[]|[+@!]\(")
        return "\n".join(
            f"{each.type},{quoted_for_bash(each.value, '')}".replace("\\", "\\\\")
            for each in self.get_completions(*self.get_completion_args())
            if each.type != "plain" or not unfit.search(each.value)
        )


class Zsh(_WholeWords, shell_completion.ZshComplete):
    """Completion for zsh, which does its own quoting."""

    def format_completion(self, item: CompletionItem[str]) -> str:
        """Return three lines; `_describe` removes backslashes from the last two."""
        if item.help and item.help != "_":
            value, told = (
                each.replace("\\", "\\\\") for each in (item.value, item.help)
            )
            item = CompletionItem(value, item.type, told)
        return super().format_completion(item)


class Fish(_WholeWords, shell_completion.FishComplete):
    """Completion for fish, which does its own quoting."""

    source_template = _FISH

    def get_completion_args(self) -> tuple[list[str], str]:
        """Return the words before the cursor and the one at it, as fish read them."""
        if _WORDS not in os.environ:
            return super().get_completion_args()
        return os.environ[_WORDS].split("\n")[1:], os.environ.get(_WORD, "")

    def get_completions(
        self, args: list[str], incomplete: str
    ) -> list[CompletionItem[Any]]:
        """Return the completions. For click's own script, omit keys with a comma: it
        cuts them there, which may give another key.
        """
        found = super().get_completions(args, incomplete)
        return [each for each in found if _WORDS in os.environ or "," not in each.value]


def replace_clicks_completion() -> None:
    """Let click use the classes of this file."""
    for shell in (Bash, Zsh, Fish):
        shell_completion.add_completion_class(shell)
