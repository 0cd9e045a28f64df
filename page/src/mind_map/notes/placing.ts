// Decides which lines change when branches come to a place or leave it.
//
// Each function returns several ways, the least intrusive first. `rewriting.ts` takes the first
// after which the note has the wanted topics.

import {
  type Entry,
  endOfContent,
  innerMargin,
  isBlank,
  lineEndOf,
  type Prefix,
  type Structure,
  startOfContent,
} from "./structure.ts";
import {
  type Branch,
  DEEPEST_HEADING,
  type ListStyle,
  linesOf,
  marginBelow,
  styleOf,
} from "./writing.ts";

export interface Splice {
  from: number;
  to: number;
  insert: string;
}

/** Between two children, of which each may be missing. */
export interface Gap {
  parent: Entry;
  previous: Entry | undefined;
  next: Entry | undefined;
}

/** `areNew` lets the branches look like their siblings, where they could also stay items. */
export function waysToInsert(
  structure: Structure,
  gap: Gap,
  branches: readonly Branch[],
  areNew: boolean,
  style: ListStyle,
): Splice[][] {
  const { text } = structure;
  const { parent, previous, next } = gap;
  const { entry: first } = branches[0] as Branch;
  const hasRoom = next !== undefined || (parent.level > 0 && parent.level < DEEPEST_HEADING);
  const prefersHeading = areNew ? !previous && Boolean(next) : first.level > 0 && hasRoom;
  const model = modelIn(gap, prefersHeading);
  const marker = areNew ? style.bullet : first.marker.replace(/\d+/, "1") || style.bullet;
  const prefix: Prefix =
    model ??
    (prefersHeading
      ? { level: parent.level + 1, margin: innerMargin(parent), marker: "" }
      : { level: 0, margin: marginBelow(parent, style), marker });
  const step = model && numberOf(neighbourOf(model)) === numberOf(model) ? 0 : 1;
  const offset = Number(model !== undefined && model === previous);
  const written = branches.map((branch, index) =>
    joined(text, linesOf(branch, numbered(prefix, step * (index + offset)), style)),
  );

  const blank = joined(text, [prefix.margin.trimEnd()]);
  const space = (model ? isSpaced(text, model) : prefersHeading) ? blank : "";
  const end = next ? endOfContent(text, parent.textAt, next.from) : parent.to;
  const [at, above, below] = !model
    ? [end, parent.level > 0 && end > 0 ? blank : "", ""]
    : model === previous
      ? [model.to, space, ""]
      : [model.from, "", space];
  const following = parent.children.slice(model ? parent.children.indexOf(model) : Infinity);
  const later = countingOn(following).slice(offset);
  const numbers = later.flatMap((each) => renumbered(structure, each, step * branches.length));
  return [
    [above, below],
    [above, blank],
    [blank, below],
    [blank, blank],
  ].map(([before, after]) => [
    { from: at, to: at, insert: before + written.join(space) + after },
    ...numbers,
  ]);
}

/** Returns the sibling to imitate. All that follows a heading is below it, but for headings. */
function modelIn({ previous, next }: Gap, prefersHeading: boolean): Entry | undefined {
  if (previous?.level || (next && (next.level === 0 || next.isInText))) {
    return previous ?? next;
  }
  return prefersHeading ? next : previous;
}

export function waysToRemove(structure: Structure, removed: readonly Entry[]): Splice[][] {
  const { text } = structure;
  const gone = new Set(removed);
  const [lines, numbers]: [Splice[], Splice[]] = [[], []];
  for (const parent of new Set(removed.map((each) => each.parent as Entry))) {
    let [shift, from] = [0, -1];
    for (const [index, child] of parent.children.entries()) {
      const [previous, next] = [parent.children[index - 1], parent.children[index + 1]];
      shift = numberOf(child) === numberOf(previous) + 1 ? shift : 0;
      if (!gone.has(child)) {
        numbers.push(...renumbered(structure, child, shift));
        continue;
      }
      shift -= 1;
      from = from < 0 ? child.from : from;
      const after = startOfContent(text, child.to, text.length);
      const follower = next?.from === after ? next : undefined;
      if (!follower || !gone.has(follower)) {
        // One of the two gaps goes along.
        const before = endOfContent(text, 0, from);
        const keepsUpper = before === 0 || follower?.level === child.level;
        lines.push({
          ...(keepsUpper ? { from, to: after } : { from: before, to: child.to }),
          insert: "",
        });
        from = -1;
      }
    }
  }
  const emptied = removed.map(({ from, to, margin }) => {
    // Its line may begin with the bullet of its parent.
    const kept = text.slice(from, from + margin.length).trimEnd();
    return { from, to, insert: joined(text, [kept]) };
  });
  return [[...lines, ...numbers], lines, emptied];
}

function joined(text: string, lines: readonly string[]): string {
  const lineEnd = lineEndOf(text);
  return lines.map((line) => line + lineEnd).join("");
}

function neighbourOf(entry: Entry): Entry | undefined {
  const siblings = entry.parent?.children ?? [];
  const index = siblings.indexOf(entry);
  return [siblings[index - 1], siblings[index + 1]].find((each) => each?.level === entry.level);
}

/** Whether a blank line parts it from its like. */
function isSpaced(text: string, entry: Entry): boolean {
  if (entry.level > 0) {
    return entry.from === 0 || endOfContent(text, 0, entry.from) < entry.from;
  }
  const other = neighbourOf(entry) ?? entry;
  const between = text.slice(Math.min(entry.to, other.to), Math.max(entry.from, other.from));
  return between !== "" && isBlank(between);
}

/** NaN for all but numbered items. */
function numberOf(prefix: Prefix | undefined): number {
  return Number.parseInt(prefix?.marker ?? "", 10);
}

function numbered({ level, margin, marker }: Prefix, by: number): Prefix {
  return { level, margin, marker: marker.replace(/\d+/, (number) => `${Number(number) + by}`) };
}

/** Returns the first siblings, as far as their numbers rise by one. */
function countingOn(siblings: readonly Entry[]): Entry[] {
  const end = siblings.findIndex((each, at) => numberOf(each) !== numberOf(siblings[0]) + at);
  return siblings.slice(0, end < 0 ? undefined : end);
}

function renumbered(structure: Structure, entry: Entry, by: number): Splice[] {
  const { text } = structure;
  const prefix = numbered(entry, by);
  const from = entry.from + entry.margin.length;
  if (prefix.marker.length === entry.marker.length) {
    const insert = prefix.marker.trimEnd();
    return by === 0 ? [] : [{ from, to: from + insert.length, insert }];
  }
  const insert = joined(text, linesOf({ text, entry }, prefix, styleOf(structure)));
  return by === 0 ? [] : [{ from: entry.from, to: entry.to, insert }];
}
