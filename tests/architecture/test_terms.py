"""The web app's texts use the terms of the glossary, and none that it has replaced."""

import re
from pathlib import Path

import pytest

TEXTS = Path(__file__).parents[2] / "page" / "src" / "texts"
WITHDRAWN = {
    "en": r"thoughts?|nodes?|land|sea|islands?|alive|ATP|daemon|resonat\w+"
    r"|shared folders?|tickets?|contributions?|for good",
    "de": r"Gedanke\w*|Knoten|Land(?:es)?|Meer|Inseln?|lebendig\w*|ATP|Daemon"
    r"|Dienst(?:e?s)?|Widerhall|geteilte\w? Ordner\w?|erzähl\w*|Schlagw\w+|Fassung\w*",
}
TOKEN = re.compile(
    r"""//.*|/\*[\s\S]*?\*/        # a comment
    |"[\w.-]+":|\["[a-z_]+",       # the key of an object or a map
    |"((?:[^"\\\n]|\\.)*)"         # a string
    |(?:`|\}(?=.*`))([^`\n]*?)(?:`|\$\{)  # a piece of a template
    """,
    re.VERBOSE,
)


def offending(source, language):
    """Return the values in a table of texts that have a withdrawn word."""
    word = re.compile(rf"(?<![\w{{-])(?:{WITHDRAWN[language]})\b", re.IGNORECASE)
    return [each for each in map("".join, TOKEN.findall(source)) if word.search(each)]


@pytest.mark.parametrize("language", WITHDRAWN)
def test_no_text_has_a_withdrawn_word(language):
    """Neither a text of a screen nor a translated message has one."""
    assert offending((TEXTS / f"{language}.ts").read_text("utf-8"), language) == []


def test_the_scan_reads_values_and_not_names():
    """Keys, parameters and comments keep the names that the code uses."""
    source = """
      /** A "thought". */
      land: { "node.gone": "Shared folders", types: [["thought", "note"]] },
      nodes: (nodes) => `${nodes === 1 ? "a node" : `${nodes} thoughts`} at sea`,
    """

    found = offending(source, "en")

    assert found == ["Shared folders", "a node", " thoughts", " at sea"]
