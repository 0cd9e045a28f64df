// Finds places in a text: `#Heading`, `#A#B`, `#^block`, `#[^footnote]`, `?words` and `:line:words`.

import type { SyntaxNode } from "@lezer/common";
import { headingAt, headingsIn, sectionEnd } from "./headings.ts";
import { parser } from "./markdown_language.ts";

export interface Span {
  from: number;
  to: number;
}

export interface TextPlace extends Span {
  /** Where the section of a heading ends. For other places it is `to`. */
  end: number;
}

/** Returns the place that `at` names, or null. */
export function placeIn(text: string, at: string): TextPlace | null {
  const name = at.slice(1).trim();
  if (at.startsWith("?")) {
    return wordsIn(text, name);
  }
  if (at.startsWith(":")) {
    return inLine(text, Number.parseInt(name, 10), name.slice(name.indexOf(":") + 1));
  }
  if (name.startsWith("[^")) {
    return firstOf(text, new RegExp(`^${literal(name)}:.*`, "m"));
  }
  return name.startsWith("^") ? blockIn(text, name) : headingIn(text, name.split("#"));
}

/** The words in a line, or elsewhere if the text has changed. Without words, the line. */
function inLine(text: string, number: number, typed: string): TextPlace | null {
  const lines = text.split("\n", number);
  const line = lines.at(-1) ?? "";
  const start = lines.join("\n").length - line.length;
  const found = typed === "" ? { from: 0, to: line.length } : wordsIn(line, typed);
  return found ? { from: start + found.from, to: start + found.to, end: start + found.to } : wordsIn(text, typed);
}

/** The words as they were typed, or else the first one that stands there. */
function wordsIn(text: string, typed: string): TextPlace | null {
  const words = typed.normalize("NFC").replaceAll('"', " ").split(/\s+/).filter(Boolean).map(alike);
  const find = (pattern: string) => firstOf(text, new RegExp(pattern, "iu"));
  const single = `(?:${words.join("|")})`;
  return words.length === 0 ? null : (find(words.join("[^\\p{L}\\p{N}]{1,12}")) ?? find(`(?<!\\p{L})${single}`) ?? find(single));
}

/** Returns a pattern for a word whose accents are composed, or apart as a Mac writes them. */
function alike(word: string): string {
  return `(?:${[...new Set([word, word.normalize("NFD")])].map(literal).join("|")})`;
}

function literal(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|/]/g, "\\$&");
}

function firstOf(text: string, pattern: RegExp): TextPlace | null {
  const found = pattern.exec(text);
  return found && { from: found.index, to: found.index + found[0].length, end: found.index + found[0].length };
}

function blockIn(text: string, name: string): TextPlace | null {
  const found = firstOf(text, new RegExp(`(?<=^|\\s)${literal(name)}(?=[ \\t]*$)`, "im"));
  if (found === null) {
    return null;
  }
  let block: SyntaxNode = parser.parse(text).resolve(found.from, 1);
  while (block.parent !== null && !block.type.is("Block")) {
    block = block.parent;
  }
  // A name in a line of its own is that of the list, table or quote before it.
  const named = block.parent?.name === "ListItem" ? block.parent : block.from === found.from ? block.prevSibling : block;
  const { from, to } = named ?? block;
  return { from, to, end: to };
}

function headingIn(text: string, names: readonly string[]): TextPlace | null {
  const headings = headingsIn(parser.parse(text), (from, to) => text.slice(from, to));
  const found = headingAt(headings, names);
  return found && { from: found.from, to: found.to, end: sectionEnd(headings, found) ?? text.length };
}
