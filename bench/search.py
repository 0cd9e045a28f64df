"""Measures how well search finds the notes of a vault, beside plain bm25.

A real daemon imports a copy of the vault, and answers queries that its authors wrote
(see `vault_queries`). Each query has one right note. The figures are MRR@10. `bm25` is
SQLite's FTS5 over name and text: any word, no weights, no stemming.
"""

import argparse
import random
import re
import shutil
import statistics
import subprocess
import sys
import time
import unicodedata
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final
from urllib.parse import urlencode

import apsw

from bench.process import PROGRAM, DaemonProcess
from bench.vault_queries import KINDS, Query, Vault, name_of, terms
from consensus.embedding.model_folder import find_model
from daemon.core.home.setup import initialise

_DEPTH: Final = 10


def main() -> int:
    """Print a table for the vault; return the exit status."""
    parser = argparse.ArgumentParser("bench.search", description=__doc__)
    parser.add_argument("vault", type=Path, help="a folder of notes; it is only read")
    parser.add_argument("--model", default="english", help="a name, a folder, or off")
    parser.add_argument("--queries", type=int, default=60, help="at most, of each kind")
    parser.add_argument("--notes", type=int, help="use only a sample of the notes")
    options = parser.parse_args()
    has_model = options.model != "off"
    if not options.vault.is_dir():
        parser.error(f"{options.vault} is not a folder")
    if has_model and find_model(options.model) is None:
        parser.error(f"the model {options.model} is not installed")
    with TemporaryDirectory() as scratch:
        copy, home = Path(scratch, "notes"), Path(scratch, "home")
        shutil.copytree(
            options.vault, copy, symlinks=True, ignore=shutil.ignore_patterns(".*")
        )
        notes, queries = _prepare(copy, options.notes, options.queries)
        if not queries:
            parser.error("the vault has too few descriptions, links and headings")
        _say(f"{options.vault.name}: {len(notes)} notes, model {options.model}")
        initialise(home, "bench", "key-file", None)
        variables = {"FRACTALITY_MODEL": options.model} if has_model else {}
        with DaemonProcess(home, embeddings=has_model, variables=variables) as daemon:
            command = *PROGRAM, "--home", str(home), "import", str(copy)
            subprocess.run(command, stdout=subprocess.DEVNULL, check=False)
            while has_model and daemon.ask("GET", "/v1/status")["embeddings"]["queued"]:
                time.sleep(1)
            modes = ("hybrid", "text", "vector") if has_model else ("text",)
            searches = {mode: _asking(daemon, mode) for mode in modes}
            _report(queries, {**searches, "bm25": _plain_bm25(notes)})
    return 0


def _prepare(
    copy: Path, sample: int | None, most: int
) -> tuple[dict[str, str], list[Query]]:
    """Take the queries out of the files; return the notes and the queries."""
    paths = {
        unicodedata.normalize("NFC", name[:-3]): path
        for path in sorted(copy.rglob("*.md"))
        if path.is_file() and not path.is_symlink()
        if not re.search("(^|/)logseq/", name := path.relative_to(copy).as_posix())
    }
    surplus = max(0, len(paths) - (sample or len(paths)))
    for key in random.Random(1).sample(sorted(paths), surplus):
        paths.pop(key).unlink()
    vault = Vault(
        {key: e.read_text("utf-8-sig", "replace") for key, e in paths.items()}
    )
    queries = vault.take_queries(most)
    for key, text in vault.notes.items():
        paths[key].write_text(text, "utf-8")
    return vault.notes, queries


def _asking(daemon: DaemonProcess, mode: str) -> Callable[[str], list[str]]:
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


def _report(
    queries: Sequence[Query], searches: Mapping[str, Callable[[str], list[str]]]
) -> None:
    ranks: list[dict[Query, float]] = []
    times: list[list[float]] = []
    for search in searches.values():
        search("warming upwards")
        ranks.append({})
        times.append([])
        for query in queries:
            started = time.perf_counter()
            keys = [key for key in search(query.text) if key != query.source][:_DEPTH]
            times[-1].append((time.perf_counter() - started) * 1000)
            ranks[-1][query] = (
                1 / (keys.index(query.note) + 1) if query.note in keys else 0
            )
    _say(f"{'queries':>20}" + "".join(f"{name:>8}" for name in searches))
    for kind in (*KINDS, "all"):
        if chosen := [each for each in queries if kind in {each.kind, "all"}]:
            means = (statistics.mean(each[query] for query in chosen) for each in ranks)
            _say(f"{kind:12}{len(chosen):8}" + "".join(f"{e:8.3f}" for e in means))
    for percentile in 50, 99:
        cuts = (
            statistics.quantiles(e, n=100, method="inclusive")[percentile - 1]
            for e in times
        )
        _say(f"{f'p{percentile}, ms':20}" + "".join(f"{each:8.0f}" for each in cuts))


def _say(line: str) -> None:
    sys.stdout.write(f"{line}\n")


if __name__ == "__main__":
    sys.exit(main())
