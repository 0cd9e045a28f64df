"""Made-up sentences, and the ways in which people lay them out."""

import re
import textwrap

WORDS = re.findall(
    r"\w+",
    "the a of and to in is that we it on for with roof tiles gutter offer winter side"
    " neighbour scaffold answer weeks north sound must before share half pay came wall"
    " painter garden fence door window stairs cellar boiler water price village",
)


def sentence(dice):
    return [dice.choice(WORDS).title(), *dice.choices(WORDS, k=dice.randint(5, 14))]


def edited(words, dice):
    """Insert, replace or delete a few words inside a sentence."""
    at, gone = dice.randrange(1, len(words) - 2), dice.randrange(3)
    new = [f"new{each}" for each in dice.choices(WORDS, k=dice.randrange(not gone, 5))]
    return [*words[:at], *new, *words[at + gone :]]


def flat(sentences):
    return " ".join(f"{' '.join(each)}." for each in sentences)


def wrapped(text, width=72, start=("", "")):
    return textwrap.TextWrapper(width, *start).fill(text) + "\n"


def numbered(*steps):
    return "".join(f"{number}. {step}\n" for number, step in enumerate(steps, 1))
