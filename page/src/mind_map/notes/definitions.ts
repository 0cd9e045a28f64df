// Keeps the definitions of footnotes and links that other topics need when a branch is removed.

import type { Span } from "../../editor/places.ts";
import type { Splice } from "./placing.ts";
import {
  branchAt,
  type Definition,
  type Entry,
  isBlank,
  lineEndOf,
  lineStart,
  linesIn,
  nextLine,
  type Structure,
  textWithout,
  withoutMargin,
} from "./structure.ts";

/** Adds to each way of removing branches what keeps their definitions that are still used. */
export function keepingDefinitions(
  { text }: Structure,
  removed: readonly Entry[],
  ways: readonly Splice[][],
): Splice[][] {
  const spans = [...removed].sort((one, other) => one.from - other.from);
  const inside = spans.flatMap(branchAt).flatMap((each) => each.definitions);
  const kept = usedBy(textWithout(text, { from: 0, to: text.length }, spans), text, inside);
  const blank = lineEndOf(text);
  const hasWords = (at: number) => !isBlank(text.slice(lineStart(text, at), nextLine(text, at)));
  const placed = (splice: Splice, found: readonly Definition[]): Splice => {
    const above = splice.from > 0 && hasWords(splice.from - 1) ? blank : "";
    const below = splice.to < text.length && hasWords(splice.to) ? blank : "";
    const lines = found.flatMap((each) => linesOfDefinition(text, each)).join(blank) + blank;
    return found.length > 0 ? { ...splice, insert: splice.insert + above + lines + below } : splice;
  };
  // Those in a list or quote go to the end of the note, as they would cut it in two.
  const nested = kept.filter(({ margin }) => margin !== "");
  const within = ({ from, to }: Span) =>
    kept.filter((each) => each.margin === "" && from <= each.from && each.from < to);
  return ways.map((splices) => [
    ...splices.map((each) => placed(each, within(each))),
    placed({ from: text.length, to: text.length, insert: "" }, nested),
  ]);
}

/** Returns the definitions that a part of a note uses and lacks, as lines without a margin. */
export function definitionsFor(part: string, { text, definitions }: Structure): string[] {
  const lacking = definitions.filter(({ label }) => !folded(part).includes(`${folded(label)}:`));
  return usedBy(part, text, lacking).flatMap((each) => linesOfDefinition(text, each));
}

/** A footnote that is used may use further definitions. */
function usedBy(user: string, text: string, definitions: readonly Definition[]): Definition[] {
  const used = new Set<Definition>();
  for (let rest = user; rest !== "";) {
    const said = folded(rest);
    const found = definitions.filter(
      (each) => !used.has(each) && said.includes(folded(each.label)),
    );
    rest = found.map(({ from, to }) => text.slice(from, to)).join("");
    for (const each of found) {
      used.add(each);
    }
  }
  return definitions.filter((each) => used.has(each));
}

function linesOfDefinition(text: string, { from, to, margin }: Definition): string[] {
  return linesIn(text, from, to).map((line) => withoutMargin(line, margin));
}

/** Labels match whatever their case and spacing. */
function folded(text: string): string {
  return text.toLowerCase().replace(/\s+/g, " ");
}
