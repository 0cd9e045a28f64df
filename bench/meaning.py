"""Measures what search by meaning finds that words do not. The figures are MRR@10.

gist     a half-remembered description of a note; model-labelled
detail   the same for a line after the note's first 1,200 characters; model-labelled
other    the first sentence of another person's note of the same name, without the name
context  a sentence, for the note that it links to; the link and its words are removed
related  a note, for one that it linked to, among the related notes that it does not
"""

import re
import statistics
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Final
from urllib.parse import quote

from bench import search
from bench.process import DaemonProcess
from bench.vault_queries import Query, Vault

_WRITTEN: Final = Path(__file__).with_name("reworded_queries.txt")
_LINE: Final = re.compile(r"(?m)^(\w+) \| (.+?) \| (.+)$")


def main() -> int:
    """Print a table for the vault; return the exit status."""
    parser = search.vault_parser("bench.meaning", __doc__)
    parser.add_argument(
        "--written", type=Path, default=_WRITTEN, help="lines of KIND | NOTE | QUERY"
    )
    parser.add_argument(
        "--others", type=Path, nargs="+", default=[], help="vaults on the same subjects"
    )
    options = parser.parse_args()
    if options.model == "off":
        parser.error("this benchmark needs a model")
    if not options.written.is_file():
        parser.error(f"{options.written} is not a file")
    vault = search.read_vault(parser, options.vault, options.notes)
    queries = _written(vault, options.written.read_text("utf-8"))
    for folder in options.others:
        queries += vault.described_by(search.read_vault(parser, folder))
    links = vault.take_links(options.queries)
    if len(queries + links) <= 1:
        parser.error("the vault has too few links, and no written queries")
    with search.serving(parser, vault, options.model) as daemon:
        searches = {mode: search.asking(daemon, mode) for mode in search.MODES}
        search.report(queries + links, searches)
        if links:
            _report_related(daemon, vault, links)
    return 0


def _written(vault: Vault, lines: str) -> list[Query]:
    """Return the queries of those blocks of lines whose notes the vault mostly has."""
    queries = []
    for block in lines.split("\n\n"):
        rows = _LINE.findall(block)
        found = [
            Query(kind, text, keys[0])
            for kind, note, text in rows
            if (keys := [e for e in vault.notes if f"/{e}".endswith(f"/{note}")])
        ]
        if 2 * len(found) > len(rows):
            queries += found
    return queries


def _report_related(
    daemon: DaemonProcess, vault: Vault, links: Sequence[Query]
) -> None:
    linked, ranks, empty = vault.linked(), [], 0
    for each in links:
        path = f"/v1/nodes/{quote(each.source, safe='')}/resonant?limit=60"
        keys = [hit["node"]["key"] for hit in daemon.ask("GET", path)["items"]]
        unlinked = [key for key in keys if frozenset((key, each.source)) not in linked]
        ranks.append(search.reciprocal_rank(each, unlinked))
        empty += not unlinked
    search.say(f"{'related':12}{len(links):8}{statistics.mean(ranks):8.3f}")
    search.say(f"{'empty lists':12}{empty:8}")


if __name__ == "__main__":
    sys.exit(main())
