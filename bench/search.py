"""Measures how well search finds the notes of a vault, beside plain bm25.

A real daemon imports a copy of the vault, and answers queries that its authors wrote
(see `vault_queries`). Each query has one right note. The figures are MRR@10. `bm25` is
SQLite's FTS5 over name and text: any word, no weights, no stemming.
"""

import argparse
import random
import re
import statistics
import subprocess
import sys
import time
import unicodedata
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final
from urllib.parse import urlencode

import apsw

from bench.process import PROGRAM, DaemonProcess
from bench.vault_queries import Query, Vault, name_of, terms
from consensus.embedding.model_folder import find_model
from daemon.core.home.setup import initialise

MODES: Final = "hybrid", "text", "vector"
_DEPTH: Final = 10
_HIDDEN: Final = re.compile(r"(^|/)(\.|logseq/)")


def main() -> int:
    """Print a table for the vault; return the exit status."""
    parser = vault_parser("bench.search", __doc__)
    options = parser.parse_args()
    vault = read_vault(parser, options.vault, options.notes)
    queries = vault.take_queries(options.queries)
    if not queries:
        parser.error("the vault has too few descriptions, links and headings")
    with serving(parser, vault, options.model) as daemon:
        modes = ("text",) if options.model == "off" else MODES
        searches = {mode: asking(daemon, mode) for mode in modes}
        report(queries, {**searches, "bm25": _plain_bm25(vault.notes)})
    return 0


def vault_parser(name: str, description: str | None) -> argparse.ArgumentParser:
    """Return a parser with the arguments of the benchmarks on a vault."""
    parser = argparse.ArgumentParser(
        name, description=description, formatter_class=argparse.RawTextHelpFormatter
    )
    parser.add_argument("vault", type=Path, help="a folder of notes; it is only read")
    parser.add_argument("--model", default="english", help="a name, a folder, or off")
    parser.add_argument("--queries", type=int, default=60, help="at most, of each kind")
    parser.add_argument("--notes", type=int, help="use only a sample of the notes")
    return parser


def read_vault(
    parser: argparse.ArgumentParser, folder: Path, sample: int | None = None
) -> Vault:
    """Return the notes in a folder, or a seeded sample of them."""
    if not folder.is_dir():
        parser.error(f"{folder} is not a folder")
    paths = {
        unicodedata.normalize("NFC", name[:-3]): path
        for path in sorted(folder.rglob("*.md"))
        if path.is_file() and not path.is_symlink()
        if not _HIDDEN.search(name := path.relative_to(folder).as_posix())
    }
    surplus = max(0, len(paths) - (sample or len(paths)))
    for key in random.Random(1).sample(sorted(paths), surplus):
        del paths[key]
    return Vault({key: e.read_text("utf-8-sig", "replace") for key, e in paths.items()})


@contextmanager
def serving(
    parser: argparse.ArgumentParser, vault: Vault, model: str
) -> Iterator[DaemonProcess]:
    """Yield a daemon that has imported and embedded the notes."""
    has_model = model != "off"
    if has_model and find_model(model) is None:
        parser.error(f"the model {model} is not installed")
    say(f"{len(vault.notes)} notes, model {model}")
    with TemporaryDirectory() as scratch:
        copy, home = Path(scratch, "notes"), Path(scratch, "home")
        for key, text in vault.notes.items():
            (copy / key).parent.mkdir(parents=True, exist_ok=True)
            (copy / f"{key}.md").write_text(text, "utf-8")
        initialise(home, "bench", "key-file", None)
        variables = {"FRACTALITY_MODEL": model} if has_model else {}
        with DaemonProcess(home, embeddings=has_model, variables=variables) as daemon:
            command = *PROGRAM, "--home", str(home), "import", str(copy)
            subprocess.run(command, stdout=subprocess.DEVNULL, check=False)
            while has_model and daemon.ask("GET", "/v1/status")["embeddings"]["queued"]:
                time.sleep(1)
            yield daemon


def asking(daemon: DaemonProcess, mode: str) -> Callable[[str], list[str]]:
    """Return a function from a query to the keys of its best hits."""

    def search(text: str) -> list[str]:
        query = urlencode({"q": text, "mode": mode, "limit": _DEPTH + 1, "wait": 30})
        return [
            e["node"]["key"] for e in daemon.ask("GET", f"/v1/search?{query}")["items"]
        ]

    return search


def _plain_bm25(notes: Mapping[str, str]) -> Callable[[str], list[str]]:
    index = apsw.Connection(":memory:")
    index.execute("CREATE VIRTUAL TABLE note USING fts5 (key UNINDEXED, name, text)")
    index.executemany(
        "INSERT INTO note VALUES (?, ?, ?)",
        [
            (key, " ".join(terms(name_of(key))), " ".join(terms(text)))
            for key, text in notes.items()
        ],
    )

    def search(text: str) -> list[str]:
        any_word = " OR ".join(f'"{term}"' for term in dict.fromkeys(terms(text)))
        query = "SELECT key FROM note(?) ORDER BY rank LIMIT ?"
        return [key for (key,) in index.execute(query, (any_word, _DEPTH + 1))]

    return search


def report(
    queries: Sequence[Query], searches: Mapping[str, Callable[[str], list[str]]]
) -> None:
    """Print the MRR of each search for each kind of query, and its times."""
    ranks: list[dict[Query, float]] = []
    times: list[list[float]] = []
    for search in searches.values():
        search("warming upwards")
        ranks.append({})
        times.append([])
        for query in queries:
            started = time.perf_counter()
            keys = search(query.text)
            times[-1].append((time.perf_counter() - started) * 1000)
            ranks[-1][query] = reciprocal_rank(query, keys)
    say(f"{'queries':>20}" + "".join(f"{name:>8}" for name in searches))
    for kind in (*dict.fromkeys(each.kind for each in queries), "all"):
        if chosen := [each for each in queries if kind in {each.kind, "all"}]:
            means = (statistics.mean(each[query] for query in chosen) for each in ranks)
            say(f"{kind:12}{len(chosen):8}" + "".join(f"{e:8.3f}" for e in means))
    for percentile in 50, 99:
        cuts = (
            statistics.quantiles(e, n=100, method="inclusive")[percentile - 1]
            for e in times
        )
        say(f"{f'p{percentile}, ms':20}" + "".join(f"{each:8.0f}" for each in cuts))


def reciprocal_rank(query: Query, found: Sequence[str]) -> float:
    """Return 1 / the rank of the right note among the first ten results, or 0."""
    keys = [key for key in found if key != query.source][:_DEPTH]
    return 1 / (keys.index(query.note) + 1) if query.note in keys else 0


def say(line: str) -> None:
    sys.stdout.write(f"{line}\n")


if __name__ == "__main__":
    sys.exit(main())
