"""Takes search queries from what the authors of a vault wrote.

| kind        | query                                            | in the notes |
| description | the property `description`, if the text lacks it | removed      |
| link words  | the words of a link that lack the note's name    | removed      |
| sentence    | a sentence with one link, for the linked note    | removed      |
| heading     | a heading that only one note has                 | stays        |
| alias       | an alias that only one note has                  | stays        |
| typo        | a name with two letters swapped, by a rule       | stays        |
"""

import random
import re
import unicodedata
from collections import Counter, defaultdict
from collections.abc import Iterator
from typing import Final, NamedTuple
from urllib.parse import unquote

KINDS: Final = "description", "link words", "sentence", "heading", "alias", "typo"
_FRONT: Final = re.compile(r"\A---\n(.*?\n)---\n", re.DOTALL)
_DESCRIPTION: Final = re.compile(
    r"(?m)^(?:description|desc|summary): *(.*(?:\n +.*)*)\n"
)
_ALIASES: Final = re.compile(r"(?m)^alias(?:es)?: *(.*(?:\n *- .*)*)")
_LINK: Final = re.compile(
    r"(?<!!)\[\[([^]|#\n\\]+)(?:#[^]|\n]*)?(?:\\?\|([^]\n]+))?\]\]"
    r"|(?<![!\[])\[([^][\n]+)\]\(([^):#\n]+\.md)(?:#[^)\n]*)?\)"
)
_CODE: Final = re.compile(r"(?ms)^ *```.*?^ *```")
_CJK: Final = re.compile("[\u3040-\u30ff\u3400-\u9fff\uac00-\ud7af]+")
_SENTENCE_END: Final = re.compile("\n|(?<=[.?!]) |(?<=[\u3002\uff1f\uff01])")
_QUERY_BYTES: Final = 4
_LONGEST_QUERY: Final = 300
_SHORTEST_NOTE: Final = 200
_SENTENCE_WORDS: Final = 6
_TYPO_LETTERS: Final = 6
_PER_NOTE: Final = 3
_FEWEST: Final = 10


class Query(NamedTuple):
    """A text, and the one note that it should find."""

    kind: str
    text: str
    note: str
    source: str = ""
    """The note from which the query was taken. It is not counted as a result."""
    written: str = ""


def name_of(key: str) -> str:
    """Return the last part of a path."""
    return key.rpartition("/")[2]


def terms(text: str) -> list[str]:
    """Return words, and pairs of Chinese, Japanese or Korean letters."""

    def pairs(run: re.Match[str]) -> str:
        starts = range(max(1, len(run[0]) - 1))
        return f" {' '.join(run[0][at : at + 2] for at in starts)} "

    return re.findall(r"[^\W_]+", _CJK.sub(pairs, unicodedata.normalize("NFC", text)))


def _letters(text: str) -> str:
    return "".join(filter(str.isalnum, unicodedata.normalize("NFC", text).casefold()))


def _shown(markdown: str) -> str:
    text = _LINK.sub(lambda link: link[2] or link[3] or name_of(link[1]), markdown)
    return " ".join(re.sub(r"[*_`]|^[\s>|-]+|^\d+\. ", "", text).split()).strip("\"'")


class Vault:
    """Notes by their paths without `.md`."""

    def __init__(self, notes: dict[str, str]) -> None:
        self.notes = notes
        self._named: dict[str, list[str]] = {}
        for key in notes:
            self._named.setdefault(_letters(name_of(key)), []).append(key)

    def take_queries(self, most: int) -> list[Query]:
        """Return a seeded sample of each kind, and remove it from the notes."""
        found: defaultdict[tuple[str, str], list[Query]] = defaultdict(list)
        for key in self.notes:
            for query in filter(self._is_usable, self._queries_in(key)):
                found[query.kind, _letters(query.text)].append(query)
        clear = [
            same[0]
            for _, same in sorted(found.items())
            if len({e.note for e in same}) == 1
        ]
        queries = [
            each
            for kind in KINDS
            for each in _sample([e for e in clear if e.kind == kind], most)
        ]
        hidden = {_letters(each.text) for each in queries if each.kind == "link words"}

        def bare(link: re.Match[str]) -> str:
            is_hidden = _letters(link[2] or link[3] or "") in hidden
            target = self._target(link)
            return f"[[{name_of(target)}]]" if is_hidden and target else link[0]

        for key in self.notes:
            for each in queries:
                self.notes[key] = self.notes[key].replace(each.written, "")
            self.notes[key] = _LINK.sub(bare, self.notes[key])
        return queries

    def take_links(self, most: int) -> list[Query]:
        """Return a sample of sentences with one link, without the words of the link.

        The sentences are removed, and so are all links between their two notes.
        """
        found = [
            Query("context", _shown(_LINK.sub("", each.written)), *each[2:])
            for key, text in self.notes.items()
            for each in self._from_links(key, _CODE.sub("", _FRONT.sub("", text)))
            if each.kind == "sentence"
        ]
        by_source = {each.source: each for each in found if self._is_usable(each)}
        queries = _sample([*by_source.values()], most)
        for each in queries:
            self.notes[each.source] = self.notes[each.source].replace(each.written, "")
        for each in queries:
            self._unlink(each.source, each.note)
            self._unlink(each.note, each.source)
        return queries

    def linked(self) -> set[frozenset[str]]:
        """Return the pairs of notes of which one links to the other."""
        return {
            frozenset((key, self._target(link)))
            for key, text in self.notes.items()
            for link in _LINK.finditer(text)
        }

    def described_by(self, other: Vault) -> Iterator[Query]:
        """Yield the first sentences of another vault's notes with the same names.

        The words of the name are left out.
        """
        for key, text in other.notes.items():
            own = self._named.get(_letters(name_of(key)), [])
            name = "|".join(rf"\b{word[:5]}\w*" for word in terms(name_of(key)))
            lines = _SENTENCE_END.split(_CODE.sub("", _FRONT.sub("", text)))
            prose = (
                re.sub(f"(?i){name}", "", _shown(e)) for e in lines if e[:1] != "#"
            )
            first = next((e for e in prose if len(terms(e)) >= _SENTENCE_WORDS), "")
            if len(own) == 1 and self._is_usable(query := Query("other", first, *own)):
                yield query

    def _unlink(self, key: str, target: str) -> None:
        self.notes[key] = _LINK.sub(
            lambda link: "" if self._target(link) == target else link[0],
            self.notes[key],
        )

    def _is_usable(self, query: Query) -> bool:
        return (
            len(_letters(query.text).encode()) >= _QUERY_BYTES
            and len(query.text) <= _LONGEST_QUERY
            and len(self.notes[query.note]) >= _SHORTEST_NOTE
            and not re.search(r"[][{}<|]|http", query.text)
        )

    def _target(self, link: re.Match[str]) -> str:
        name = name_of(link[1] or unquote(link[4])).removesuffix(".md")
        keys = self._named.get(_letters(name), [])
        return keys[0] if len(keys) == 1 else ""

    def _queries_in(self, key: str) -> Iterator[Query]:
        text, name = self.notes[key], name_of(key)
        front = _FRONT.match(text)
        body = _CODE.sub("", text[front.end() :] if front else text)
        if front and (description := _DESCRIPTION.search(front[1])):
            self.notes[key] = text.replace(description[0], "", 1)
            if _letters(_shown(description[1]))[:40] not in _letters(_shown(body)):
                yield Query("description", _shown(description[1]), key)
        if front and (aliases := _ALIASES.search(front[1])):
            for alias in map(_shown, re.split(r"\n|,", aliases[1].strip("[] "))):
                if "/" not in alias and _letters(alias) not in self._named:
                    yield Query("alias", alias, key)
        yield from self._from_links(key, body)
        for heading in map(_shown, re.findall(r"(?m)^#{2,4} +(.+)", body)):
            if len(terms(heading)) > 1 and _letters(heading) not in self._named:
                yield Query("heading", heading, key)
        word = max(re.findall(r"[^\W\d_]+", _CJK.sub(" ", name)), key=len, default="")
        is_unique = len(self._named[_letters(name)]) == 1
        if len(word) >= _TYPO_LETTERS and word[3] != word[4] and is_unique:
            swapped = word[:3] + word[4] + word[3] + word[5:]
            yield Query("typo", name.replace(word, swapped, 1), key)

    def _from_links(self, key: str, body: str) -> Iterator[Query]:
        for link in _LINK.finditer(body):
            words, target = _shown(link[2] or link[3] or ""), self._target(link)
            is_name = _letters(words) in self._named or _letters(
                name_of(target)
            ) in _letters(words)
            if target not in {"", key} and not is_name:
                yield Query("link words", words, target)
        for sentence in _SENTENCE_END.split(body):
            targets = [*map(self._target, _LINK.finditer(sentence))]
            is_long = len(terms(_LINK.sub("", sentence))) >= _SENTENCE_WORDS
            if len(targets) == 1 and targets[0] not in {"", key} and is_long:
                yield Query("sentence", _shown(sentence), targets[0], key, sentence)


def _sample(queries: list[Query], most: int) -> list[Query]:
    random.Random(1).shuffle(queries)
    counts, chosen = Counter[str](), []
    for query in queries:
        counts[query.note] += 1
        if counts[query.note] <= _PER_NOTE:
            chosen.append(query)
    return chosen[:most] if len(chosen) >= _FEWEST else []
