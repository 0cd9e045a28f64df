// The headings of a text: for its outline, and for links to them.

import type { Tree } from "@lezer/common";

export interface Heading {
  from: number;
  to: number;
  level: number;
  /** Its Markdown, without the addresses of links. */
  written: string;
}

const HEADING = /^(?:ATX|Setext)Heading(\d)$/;
const NOT_IN_LINK = /[#|^[\]\\*`\s]+|==|~~|%%/g;

export function headingsIn(tree: Tree, read: (from: number, to: number) => string): Heading[] {
  const headings: Heading[] = [];
  tree.iterate({
    enter({ name, from, to, type }) {
      const level = HEADING.exec(name)?.[1];
      if (level !== undefined) {
        const written = read(from, to).replace(/\]\([^)]*\)/g, "]");
        headings.push({ from, to, level: Number(level), written });
      }
      return !type.is("LeafBlock");
    },
  });
  return headings;
}

/** Obsidian leaves signs out of a link to a heading, and GitHub writes `-` for a blank. */
export function bare(heading: string): string {
  return heading
    .normalize("NFC")
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\p{Extended_Pictographic}]/gu, "");
}

/**
 * Returns what follows `#` in a link to each heading. A name that stands twice gets those of the
 * sections around it. A heading that no link can reach is left out.
 */
export function headingLinks(headings: readonly Heading[]): { heading: Heading; link: string }[] {
  const path: Heading[] = [];
  const taken = new Set<string>();
  const named = headings.map((heading) => {
    while ((path.at(-1)?.level ?? 0) >= heading.level) {
      path.pop();
    }
    path.push(heading);
    const isFirst = !taken.has(bare(heading.written));
    taken.add(bare(heading.written));
    return { heading, isFirst, names: (isFirst ? [heading] : path).map(linkName) };
  });
  return named
    .filter(({ names }) => !names.includes(""))
    .filter(({ heading, isFirst, names }) => isFirst || headingAt(headings, names) === heading)
    .map(({ heading, names }) => ({ heading, link: names.join("#") }));
}

const bareNames = new WeakMap<Heading, string>();

/** Returns the heading that a path of names leads to, each in the section of the one before. */
export function headingAt(headings: readonly Heading[], names: readonly string[]): Heading | null {
  let found: Heading | null = null;
  for (const wanted of names.map(bare)) {
    const after: number = found?.to ?? 0;
    const end: number = (found && sectionEnd(headings, found)) ?? Number.POSITIVE_INFINITY;
    const isMeant = (each: Heading) =>
      each.from >= after && each.from < end && bareName(each) === wanted;
    found = headings.find(isMeant) ?? null;
    if (found === null) {
      return null;
    }
  }
  return found;
}

/** Returns where the section of a heading ends; null at the end of the text. */
export function sectionEnd(headings: readonly Heading[], heading: Heading): number | null {
  return (
    headings.find(({ from, level }) => from > heading.from && level <= heading.level)?.from ?? null
  );
}

function bareName(heading: Heading): string {
  const name = bareNames.get(heading) ?? bare(heading.written);
  bareNames.set(heading, name);
  return name;
}

function linkName({ written }: Heading): string {
  const words = written.replace(/\n[\s>]*[=-]+\s*$/, "").replace(NOT_IN_LINK, " ");
  return words.replace(/ +/g, " ").trim();
}
