// Reads and writes the text of a topic without its indentation.

import type { Span } from "../../editor/places.ts";
import { withKeys } from "./identity.ts";
import { changesOf, docOf, type Rewrite } from "./rewriting.ts";
import {
  type Entry,
  innerMargin,
  isBlank,
  lineEndOf,
  lineStart,
  linesIn,
  nextLine,
  passagesOf,
  type Structure,
  structureOf,
  withMargin,
  withoutMargin,
} from "./structure.ts";

/** Lines of a topic's text; none yet if its span is empty. */
export interface Passage extends Span {
  margin: string;
  /** Whether a blank line comes with its first words. */
  needsGap: boolean;
}

export function passageOf(text: string, entry: Entry, index: number): Passage {
  const at = entry.textAt;
  const found = passagesOf(text, entry)[index];
  const isSpaced = entry.level > 0 && at > 0 && isBlank(text.slice(at, nextLine(text, at)));
  return { from: at, to: at, ...found, margin: innerMargin(entry), needsGap: !found && isSpaced };
}

export function readPassage(text: string, { from, to, margin }: Span & { margin: string }): string {
  return linesIn(text, from, to)
    .map((line) => withoutMargin(line, margin))
    .join("\n");
}

export function textOfTopic(text: string, entry: Entry): string {
  const margin = innerMargin(entry);
  return passagesOf(text, entry)
    .map((span) => readPassage(text, { ...span, margin }))
    .join("\n\n");
}

export function withoutBlankEnds(typed: string): string {
  const lines = typed.split("\n");
  const says = (line: string) => line.trim() !== "";
  return lines.slice(lines.findIndex(says), lines.findLastIndex(says) + 1).join("\n");
}

/** Returns the change, and where the passage is after it. Unchanged lines keep their margins. */
export function writePassage(
  before: Structure,
  passage: Passage,
  typed: string,
): [Rewrite, Passage] {
  const { text, title } = before;
  const { from, to, margin, needsGap } = passage;
  const known = new Map(linesIn(text, from, to).map((line) => [withoutMargin(line, margin), line]));
  const followsBullet = lineStart(text, from) < from;
  const content = withoutBlankEnds(typed);
  const written = (line: string, index: number) => {
    const former = known.get(line);
    const canStay = former !== undefined && !(followsBullet && former === line);
    return followsBullet && index === 0 ? line : canStay ? former : withMargin(line, margin);
  };
  const lines = content === "" && !followsBullet ? [] : content.split("\n").map(written);
  const gap = needsGap ? margin.trimEnd() + lineEndOf(text) : "";
  const insert = gap + [...lines, ""].join(lineEndOf(text));
  const changes = changesOf(text, [{ from, to, insert }]);
  const after = withKeys(structureOf(changes.apply(docOf(text)).toString(), title), before);
  return [
    { before, after, changes, inverse: null },
    { from: from + gap.length, to: from + insert.length, margin, needsGap: false },
  ];
}
