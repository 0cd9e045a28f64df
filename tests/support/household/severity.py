"""The classes of faults, and the class of each symptom.

One rate for all faults would hide a change that trades a doubled file for a lost line.
"""

from collections import Counter

BROKE_OFF = "the story broke off"
REPLAY_DIFFERS = "the replay differs"
NEEDLESS = "needless conflict or question"

CLASSES = {
    "lost or leaked": (
        "text: a line is lost",
        "text: an ignored file is lost",
        "identity: no file",
        "truth: an attachment is missing",
        "audience: a line leaks",
        "privacy: a place in the vault is used",
        "past: a new member has it",
        "removal: a removed computer reads on",
    ),
    "stuck": (
        "truth: no advice brings rest",
        "truth: a person's computers differ",
        "truth: the members differ",
        BROKE_OFF,
        REPLAY_DIFFERS,
    ),
    "silently wrong": (
        "text: a file lacks a line",
        "text: a line is back",
        "text: a line is doubled",
        "text: a note is back",
        "text: erased lines are back",
        "text: layout is an edit",
        "text: nobody wrote a line there",
        "text: sections are mixed",
        "text: two values without a conflict",
        "identity: a line is elsewhere",
        "identity: a wrong place",
        "identity: two files",
        "truth: a conflict is gone",
        "truth: a wrong list of changes",
        "truth: a move shows as a deletion",
    ),
    NEEDLESS: ("quiet: a needless conflict", "quiet: a needless question"),
}
"""The worst comes first."""

CLASS_OF = {symptom: name for name, each in CLASSES.items() for symptom in each}


def rank(symptom):
    """Return a number that is lower for a worse class."""
    return [*CLASSES].index(CLASS_OF[symptom])


def counts(symptoms):
    """Return how many symptoms each class has, the worst class first."""
    found = Counter(CLASS_OF[each] for each in symptoms)
    return {each: found[each] for each in CLASSES}


def exit_status(symptoms):
    """Return 0 without a fault, 3 if all faults are of the last class, and else 1."""
    classes = {CLASS_OF[each] for each in symptoms}
    return 1 if classes - {NEEDLESS} else 3 if classes else 0
