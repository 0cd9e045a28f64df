"""Detects the languages of a person's notes by frequent words, and lists stop words."""

import re
from collections.abc import Container, Iterable
from typing import Final

import apsw

from crdt.store.bodies import load_text
from crdt.unicode_forms import LETTER

_MARKERS: Final = {
    "czech": "jsou ktery nebo jako podle",
    "danish": "ikke hvad meget nogle af",
    "dutch": "het een niet zijn voor",
    "finnish": "etta ovat mutta myos kanssa",
    "french": "les dans avec sont une",
    "german": "und nicht ist eine der",
    "hungarian": "hogy egy vagy csak volt",
    "italian": "che della sono gli questo",
    "norwegian": "ikke hva mye noen etter",
    "polish": "jest oraz przez ktory dla",
    "portuguese": "nao uma sao tambem voce",
    "russian": "что это как для или",
    "spanish": "los pero tambien las muy",
    "swedish": "och att inte ett till",
    "turkish": "bir icin ile olarak degil",
}
"""Frequent words without accents, by Snowball's name of their language."""
STEMMED_LANGUAGES: Final = ("english", *_MARKERS)
_ENOUGH_MARKERS: Final = 3
_STOP_WORDS: Final = {
    "english": "a an and are as at be but by do for from how i if in is it my no not of"
    " on or that the their there these they this to was we what with you your",
    "french": "au ce de des du en est et la le ne pas pour que qui sur un",
    "german": "am auf das dem den des die ein einen es fur ich im mit von wie zu zum",
    "italian": "con da del di e il la le non per si un una",
    "portuguese": "com da de e em na o os para por que se um",
    "russian": "в и на не по",
    "spanish": "con de del el en es la para por que se un una y",
}
_ENGLISH: Final = {"the", "and", "of", "with", "that", "this", "you", "are", "it"}
_OTHER: Final = {word for words in _MARKERS.values() for word in words.split()}
_WORD: Final = re.compile(rf"{LETTER}{{2,}}")
_LONG_SENTENCE: Final = re.compile(r"\b(?>[a-z]++,? ){11,}+[a-z]++[.!?]")
_RECENT: Final = 5_000
_SAMPLE: Final = 30
_CHARACTERS: Final = 1_500
_ENOUGH_NOTES: Final = 3
_ENGLISH_SHARE: Final = 0.8


def languages_in(vocabulary: Container[str]) -> list[str]:
    """Return the languages whose stemmers a search uses; English is always one."""
    return ["english"] + [
        language
        for language, words in _MARKERS.items()
        if sum(word in vocabulary for word in words.split()) >= _ENOUGH_MARKERS
    ]


def stop_words(languages: Iterable[str]) -> set[str]:
    """Return the words that alone make no partial match."""
    lists = (
        each.get(name, "") for name in languages for each in (_MARKERS, _STOP_WORDS)
    )
    return {word for words in lists for word in words.split()}


def sampled_bodies(connection: apsw.Connection) -> list[str]:
    """Return the bodies of some notes, spread over the newest nodes."""
    rows = connection.execute(
        "SELECT id FROM (SELECT id, state, has_body FROM node ORDER BY id DESC LIMIT ?)"
        " WHERE state = 1 AND has_body",
        (_RECENT,),
    )
    numbers = [number for (number,) in rows]
    sample = numbers[:: len(numbers) // _SAMPLE + 1]
    return [load_text(connection, number) for number in sample]


def are_english(texts: Iterable[str]) -> bool | None:
    """Whether nearly all texts are in English; None if too few of them are prose."""
    votes = []
    for text in texts:
        start = text[:_CHARACTERS].lower()
        words = _WORD.findall(start)
        english = sum(word in _ENGLISH for word in words)
        other = sum(word in _OTHER or not word.isascii() for word in words)
        if english + other >= _ENOUGH_MARKERS:
            votes.append(english >= other)
        elif _LONG_SENTENCE.search(start) and stop_words(["english"]).isdisjoint(words):
            votes.append(False)  # a language without accents, such as Indonesian
    if len(votes) < _ENOUGH_NOTES:
        return None
    return sum(votes) >= _ENGLISH_SHARE * len(votes)
