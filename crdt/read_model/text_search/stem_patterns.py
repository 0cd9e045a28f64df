"""Says which terms may have a stem, so that a search has to stem only those.

Mostly a word starts with its stem. The tables here list where Snowball's stemmers do
more than cut off an ending. `bench.stems` measures what they miss.
"""

import re
from typing import Final

_SHORTEST_STEM: Final = 2
_LONGEST_ENDING: Final = 13
_AFTER_SHORTEST_STEM: Final = 7
"""The longest ending after a two-letter stem, with which very many words start."""
_CHANGED_ENDS: Final = {
    "czech": {
        "sk": "s[kt]",
        "ck": "c[kt]",
        "k": "(?:e?k|c)",
        **{letter: f"e?{letter}" for letter in "bcntv"},
    },
    "dutch": {"eer": "(?:e+r|at)", "f": "[fv]", "s": "[sz]"},
    "english": {
        "ble": "b[il]",
        "bl": "bi?l",
        "ie": "(?:ie|y)",
        "e": "[aei]",
        "i": "[iy]",
    },
    "french": {"qu": "(?:qu|c)", "nt": "[cmn]", "i": "[iy]", "l": "[lu]", "x": "[sx]"},
    "hungarian": {
        pair: f"{pair[0]}+{pair[1]}"
        for pair in ("cs", "gy", "ly", "ny", "sz", "ty", "zs")
    },
    "italian": {"ent": "en[tz]"},
    "portuguese": {"ent": "en[ct]"},
    "spanish": {"ent": "en[ct]"},
    "turkish": {
        "k": "[gk]",
        "p": "[bp]",
        "t": "[dt]",
        "di": "d",
        "du": "d",
        "gi": "g",
        "gu": "g",
    },
}
"""Maps the end of a stem to its forms in whole words. The first match counts."""
_CHANGED_LETTERS: Final = {
    # Long vowels are written once or twice, and participles have `ge` somewhere.
    "dutch": (r"([aeou])\1?|(.)", lambda e: f"(?:ge)?{e[2] or e[1] + '+'}"),
    "finnish": (r"(?<=.)[b-df-hj-np-tv-xz]", lambda e: f"{e[0]}+"),
    "german": (r"[aou]", lambda e: f"{e[0]}e?"),
}


def forms_of_stem(language: str, stem: str) -> tuple[str, range]:
    """Return a prefix pattern and the lengths of terms that may have a stem."""
    if len(stem) < _SHORTEST_STEM or not stem.isalpha():
        return "", range(0)
    ends = _CHANGED_ENDS.get(language, {})
    end = next((each for each in ends if stem[1:].endswith(each)), "")
    start = stem.removesuffix(end)
    if language in _CHANGED_LETTERS:
        letter, written = _CHANGED_LETTERS[language]
        start = re.sub(letter, written, start)
    ending = _LONGEST_ENDING if len(stem) > _SHORTEST_STEM else _AFTER_SHORTEST_STEM
    return start + ends.get(end, ""), range(len(stem) - 1, len(stem) + ending + 1)
