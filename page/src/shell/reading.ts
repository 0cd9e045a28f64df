// Texts as people read them: instead of `[[KEY|name]]` stands the name.

import type { NodeDocument } from "../api/schema.ts";
import { texts } from "../texts/texts.ts";

/** A thought in a text. Its parts are the key and the name, if it has one. */
export const THOUGHT = /^\[\[([^[\]|\n]+)(?:\|([^[\]\n]*))?\]\]/;
const NAMED = new RegExp(`(!?)${THOUGHT.source.slice(1)}`, "g");
const CUT = /\[\[[^[\]|\n]+\|([^[\]\n]*)$/; // where an excerpt ends within a name

/** Returns a text without the signs around what it names. */
export function readable(text: string): string {
  // What follows the name of a file can be its width.
  return text
    .replace(NAMED, (_, isFile: string, key: string, name: string) => (isFile ? key : name || key))
    .replace(CUT, "$1");
}

/** Returns the name of a note's file without `.md`; undefined if it has no such file. */
export function fileNameOf({ source }: Pick<NodeDocument, "source">): string | undefined {
  return /([^/]+)\.md$/i.exec(source?.item ?? "")?.[1];
}

/** Returns how a thought is called: by its file, as in the tree, or else by its label. */
export function nameOf(node: Pick<NodeDocument, "label" | "source">): string {
  return fileNameOf(node) ?? (readable(node.label) || texts.common.unnamed);
}

/** Returns the name of the folder that a note's file is in, which tells namesakes apart. */
export function folderNameOf({ source }: Pick<NodeDocument, "source">): string | undefined {
  return source?.item.split("/").at(-2);
}

/** Cuts a label to a number of characters, if possible after a word. */
export function shortened(label: string, longest: number): string {
  const line = label.replace(/\s+/g, " ").trim();
  const characters = [...new Intl.Segmenter().segment(line.slice(0, 8 * longest))].map((each) => each.segment);
  if (characters.length <= longest) {
    return characters.join("");
  }
  const cut = characters.slice(0, longest).join("");
  const end = cut.lastIndexOf(" ");
  return `${end > cut.length / 2 ? cut.slice(0, end) : cut}…`;
}
