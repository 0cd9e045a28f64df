"""Counts the notes that show raw markup: `python -m bench.raw_markup VAULT...`.

Each note is opened in the editor in Chromium, and what it shows outside of code is
searched for markup that Obsidian's Live Preview renders without community plugins. The
patterns do not use the editor's parser, so escaped markup counts too.
"""

import argparse
import io
import re
import sys
import zipfile
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import Final, TypedDict

from playwright.sync_api import Browser, Page

from tests.support.daemons.browser import NARROW, chromium, signed_in
from tests.support.daemons.daemons import Api, serving

_TAGS: Final = (
    "a|abbr|aside|audio|b|big|blockquote|br|button|center|cite|code|del|details|div|em"
    "|figure|font|h[1-6]|hr|i|iframe|img|input|ins|kbd|li|mark|ol|p|pre|progress|s"
    "|script|small|span|strong|style|sub|summary|sup|svg|table|td|th|tr|u|ul|video"
)
_RAW: Final = {
    "HTML": rf"</?(?:{_TAGS})(?:\s[^<>]*)?/?>",
    "entity": r"&(?:[a-zA-Z]{2,}|#\w+);",
    "maths": r"\$\$|\$[^\s$](?:[^$\n]*[^\s$])?\$(?!\d)|\\(?:frac|begin|text)\{",
    "link": r"\[\[[^\]\n]+\]\]|\]\([^\s)]+\)",
    "emphasis": r"(\*\*|~~|==|\b__)[^\s*~=_].*?(?<=\S)\1|\B\*\w[^*\n]*\w\*\B",
    "callout": r"^\s*\[![^\]]+\]",
    "task": r"^\s*(?:•|\d+\.)\s*\[.\] ",
    "heading": r"^#{1,6} \S",
    "table": r"\|\s*:?-+:?\s*\|",
    "footnote": r"\[\^[^\s\]]+\]",
    "fence": r"^\s*```",
}
_DRAWN_CODE: Final = {"base", "mermaid", "query"}
_DRAWN_FILE: Final = re.compile(r"(?i)\.(avif|bmp|canvas|gif|jpe?g|pdf|png|svg|webp)$")
_WEB_MEDIA: Final = re.compile(
    r"!\[[^\]]*\]\(https?:|<(img|iframe|video)\s[^>]*https?:"
)
_READ: Final = """async (key) => {
  const editor = () => document.querySelector(".thought-text > div:not([hidden])")
    ?.shadowRoot?.querySelector(".cm-content");
  const until = async (holds) => {
    for (const end = Date.now() + 120_000; !holds(); ) {
      if (Date.now() > end) throw new Error(`${key} was not drawn: ${holds}`);
      await new Promise((resolve) => setTimeout(resolve, 25));
    }
  };
  const former = editor();
  location.hash = `#/thought/${encodeURIComponent(key)}`;
  await until(() => editor() && editor() !== former);
  const content = editor(), { view } = content.cmTile.root;
  const all = (selector) => [...content.querySelectorAll(selector)];
  view.viewState.printing = true; // CodeMirror then draws the lines out of view, too
  await until(() => {
    view.measure();
    const { tree } = view.state.values.find((each) => each?.tree);
    const folded = all("[aria-expanded=false]");
    folded[0]?.click();
    const { length } = view.state.doc;
    const isWhole = Math.min(tree.length, view.viewport.to) >= length;
    return isWhole && !folded.length && !all("[aria-busy]").length;
  });
  const isComment = (node) => node.matches(".cm-line.quiet:not(.small)")
    || (node.matches(".quiet") && /^(%%|<!--)|(%%|-->)$/.test(node.textContent));
  const read = (node) => {
    if (!node.matches) return node.data;
    const isApart = node.matches("code, pre, .code, .formula, .embedded-note");
    const said = isApart || isComment(node)
      ? "…" : [...node.childNodes].map(read).join("");
    return said + (node.matches("div, td, th") ? "\\n" : "");
  };
  return {
    source: view.state.sliceDoc(),
    text: read(content),
    failures: all(".is-wrong, .viewer-failure").map((it) => it.title || it.textContent),
    languages: all(".language").map((each) => each.textContent),
    embeds: all(".embedded > .link").map((each) => each.textContent.split("#")[0]),
    has_comment: all(".quiet").some(isComment),
  };
}"""


class Shown(TypedDict):
    """The content that the editor displays for a note."""

    source: str
    text: str
    """The visible text without code, formulas, comments and embedded notes."""
    failures: list[str]
    languages: list[str]
    """The languages of the blocks that are shown as code."""
    embeds: list[str]
    """The embeds that are shown only as links."""
    has_comment: bool


def main() -> None:
    """Print each finding, and the counts of each vault."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("vaults", nargs="+", type=Path, metavar="VAULT")
    parser.add_argument("--sample", type=int, help="open only so many notes of each")
    parser.add_argument("--seed", type=int, default=0, help="of the random sample")
    options = parser.parse_args()
    if options.sample is not None and options.sample < 1:
        parser.error("--sample must be at least 1")
    for vault in options.vaults:
        if not any(vault.rglob("*.md")):
            parser.error(f"{vault} is not a folder with Markdown files")
    with chromium() as browser:
        for vault in options.vaults:
            for line in _count(browser, vault, options.sample, options.seed):
                sys.stdout.write(f"{line}\n")
                sys.stdout.flush()


def shown_of(page: Page, key: str) -> Shown:
    """Open another note, unfold it, and wait until all of it is drawn."""
    shown: Shown = page.evaluate(_READ, key)
    return shown


def raw_markup(shown: Shown, files: set[str]) -> Iterator[str]:
    """Yield the unrendered markup of a note. `files` has the vault's file names, in
    lower case.
    """
    for kind, pattern in _RAW.items():
        if found := re.search(pattern, shown["text"], re.MULTILINE):
            around = shown["text"][max(0, found.start() - 20) : found.start() + 70]
            yield f"{kind} {around!r}"
    yield from (f"error {each[:120]!r}" for each in shown["failures"])
    yield from (f"block {each}" for each in _DRAWN_CODE & {*shown["languages"]})
    for name in shown["embeds"]:
        if _DRAWN_FILE.search(name) and Path(name).name.lower() in files:
            yield f"embed {name}"


def _count(browser: Browser, vault: Path, most: int | None, seed: int) -> Iterator[str]:
    paths = (each.relative_to(vault) for each in vault.rglob("*") if each.is_file())
    files = sorted(each for each in paths if "/." not in f"/{each.as_posix()}")
    names = {each.name.lower() for each in files}
    keys = [each.with_suffix("").as_posix() for each in files if each.suffix == ".md"]
    chosen = Random(seed).sample(keys, min(most or len(keys), len(keys)))
    counts: Counter[str] = Counter()
    with TemporaryDirectory() as folder, serving(Path(folder) / "home") as daemon:
        _import(daemon.api, vault, files)
        with signed_in(browser, daemon.api, NARROW) as page:  # less to paint
            for key in chosen:
                shown = shown_of(page, key)
                raw = [*raw_markup(shown, names)]
                yield from (f"  {key}: {each}" for each in raw)
                counts["clean"] += not raw
                counts["bases"] += any(e.endswith(".base") for e in shown["embeds"])
                counts["web"] += bool(_WEB_MEDIA.search(shown["source"]))
                counts["comments"] += shown["has_comment"]
    yield (
        f"{vault.name}: {counts['clean']} of {len(chosen)} notes show no raw markup"
        f" ({counts['clean'] / len(chosen):.1%}). Not counted as raw:"
        f" {counts['bases']} with a link for a base, {counts['web']} with a link for"
        f" media on the web, {counts['comments']} with dimmed comments."
    )


def _import(api: Api, vault: Path, files: list[Path]) -> None:
    """Import a copy: a notes folder could be written to."""
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w", strict_timestamps=False) as archive:
        for each in files:
            archive.write(vault / each, f"vault/{each.as_posix()}")
    answer = api.request(
        "POST",
        "/v1/import",
        query={"format": "markdown", "file": "vault"},
        content=content.getvalue(),
        headers={"Content-Type": "application/zip"},
    )
    if not answer.lines[-1].get("done"):
        sys.exit(f"{vault} was not imported: {answer.lines[-1]}")


if __name__ == "__main__":
    main()
