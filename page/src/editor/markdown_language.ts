// Markdown with `[[KEY|name]]` for a thought, `![[FILE]]` for a file that is shown, and `#name` for
// a tag, as in notes (docs/reference/formats.md).
//
// The parser is put together here: that of `markdown()` brings HTML, CSS and JavaScript along.

import { commonmarkLanguage } from "@codemirror/lang-markdown";
import { Language } from "@codemirror/language";
import { type Input, type PartialParse, Parser, type TreeFragment } from "@lezer/common";
import { GFM, type LeafBlockParser, type Line, type MarkdownConfig, type MarkdownParser } from "@lezer/markdown";
import { THOUGHT } from "../shell/reading.ts";
import { beforeOpenFormula, formulaSyntax } from "./formula_syntax.ts";
import { htmlElements } from "./html/syntax.ts";
import { closedAtItem } from "./list_reuse.ts";
import { code } from "./preview/code_languages.ts";

const THOUGHTS = new RegExp(`(?<!!)${THOUGHT.source.slice(1)}`, "g");
/** A file in a text. Its parts are its name and its width in pixels, if it has one. */
export const EMBEDDED = /^!\[\[([^[\]|\n]+)(?:\|(?:(\d+)(?:x\d+)?|[^[\]\n]*))?\]\]/;
const TAG = /^#[\p{L}_][\p{L}\p{N}_/-]*/u;
const LETTER = /[\p{L}\p{N}_&/]/u;

const FOOTNOTE = /^\[\^[^\s[\]]+\]/;
const FOOTNOTE_TEXT = /^\[\^[^\s[\]]+\]:/;
const LONGEST = 2000; // of a link in a line; more would make long paragraphs slow
const MARKED = { resolve: "Marked", mark: "MarkedMark" };

type Inline = NonNullable<MarkdownConfig["parseInline"]>[number];

/** Returns the rule for a part without parts, which begins with `sign`. */
function whole(name: string, sign: string, pattern: RegExp): Inline {
  return {
    name,
    before: "Link",
    parse(context, next, from) {
      const found = next === sign.charCodeAt(0) && pattern.exec(context.slice(from, Math.min(context.end, from + LONGEST)));
      const isInWord = found && /[#^]/.test(sign) && from > context.offset && LETTER.test(context.slice(from - 1, from));
      return !found || isInWord ? -1 : context.addElement(context.elt(name, from, from + found[0].length));
    },
  };
}

const marked: Inline = {
  name: "Marked",
  after: "Emphasis",
  parse(context, next, from) {
    if (next !== "=".charCodeAt(0) || !/^==(?!=)/.test(context.slice(from, from + 3))) {
      return -1;
    }
    const [before, after] = [context.slice(from - 1, from), context.slice(from + 2, from + 3)];
    return context.addDelimiter(MARKED, from, from + 2, /\S/.test(after), /[^\s=]/.test(before));
  },
};

const beginsAside = ({ text, pos }: Line) => /^%%(?!.*%%)/.test(text.slice(pos));
const beginsFootnote = ({ text, pos }: Line) => FOOTNOTE_TEXT.test(text.slice(pos));

const task: LeafBlockParser = {
  nextLine: () => false,
  finish(context, leaf) {
    const { start, content } = leaf;
    const parts = [context.elt("TaskMarker", start, start + 3), ...context.parser.parseInline(content.slice(3), start + 3)];
    context.addLeafElement(leaf, context.elt("Task", start, start + content.length, parts));
    return true;
  },
};

const notes: MarkdownConfig = {
  defineNodes: [
    ...["Thought", "Embedded", "Tag", "Footnote", "FootnoteName", "Marked", "MarkedMark", "Aside", "BlockName"],
    { name: "FootnoteText", block: true },
  ],
  parseInline: [
    whole("Embedded", "!", EMBEDDED),
    whole("Thought", "[", THOUGHT),
    whole("Footnote", "[", FOOTNOTE),
    whole("Tag", "#", TAG),
    whole("Aside", "%", /^%%[^]*?%%/),
    whole("BlockName", "^", /^\^[A-Za-z\d-]+(?=[ \t\r]*(?:\n|$))/),
    marked,
  ],
  parseBlock: [
    {
      name: "LaterNumber", // after `- a`, Lezer takes `3. b` for more of its words; `depth` counts the blocks that go on
      endLeaf: (context, line) => (line as Line & { depth: number }).depth < context.depth && /^\d{1,9}[.)]\s/.test(line.text.slice(line.pos)),
    },
    {
      name: "AsideBlock", // a `%%` comment that may have several paragraphs
      before: "LinkReference",
      endLeaf: (_, line, leaf) => beginsAside(line) && leaf.content.split("%%").length % 2 === 1,
      parse(context, line) {
        if (!beginsAside(line)) {
          return false;
        }
        const from = context.lineStart + line.pos;
        let to = context.lineStart + line.text.length;
        for (let isClosed = false; context.nextLine() && !isClosed; ) {
          isClosed = line.text.includes("%%");
          to = context.lineStart + line.text.length;
        }
        context.addElement(context.elt("CommentBlock", from, to));
        return true;
      },
    },
    {
      name: "OtherTask", // as in Obsidian, any character ticks a box: `[/]`, `[-]`
      after: "TaskList",
      leaf: (context, { content }) => (/^\[[^ xX[\]\n]\][ \t]/.test(content) && context.parentType().name === "ListItem" ? task : null),
    },
    {
      name: "FootnoteText",
      before: "LinkReference",
      endLeaf: (_, line) => beginsFootnote(line),
      parse(context, line) {
        const [name] = FOOTNOTE_TEXT.exec(line.text.slice(line.pos)) ?? [];
        if (name === undefined) {
          return false;
        }
        const from = context.lineStart + line.pos;
        const said = context.parser.parseInline(line.text.slice(line.pos + name.length), from + name.length);
        const parts = [context.elt("FootnoteName", from, from + name.length), ...said];
        context.addElement(context.elt("FootnoteText", from, context.lineStart + line.text.length, parts));
        context.nextLine();
        return true;
      },
    },
  ],
};

/** Lezer finds no table whose lines end with CR, or whose rule ends with a blank. It reads each line mended. */
class Lenient extends Parser {
  constructor(private readonly strict: Parser) {
    super();
  }

  createParse(input: Input, fragments: readonly TreeFragment[], ranges: readonly { from: number; to: number }[]): PartialParse {
    const chunk = (from: number) => {
      const [line = ""] = /^(?:\n|[^\n]*)/.exec(input.chunk(from)) ?? [];
      const end = line.trimEnd().length;
      const isRule = end < line.length && line[end - 1] === "|" && /^[\s>|:-]+$/.test(line);
      return isRule ? `${line.slice(0, end - 1).padEnd(line.length - 1)}|` : line.replace(/\r$/, " ");
    };
    const read = (from: number, to: number) => input.read(from, to);
    return this.strict.createParse({ length: input.length, lineChunks: true, chunk, read }, fragments.map((each) => closedAtItem(beforeOpenFormula(each, input))), ranges);
  }
}

const markdown = (commonmarkLanguage.parser as MarkdownParser).configure([GFM, notes, formulaSyntax, htmlElements]);

/** Finds the parts of a text, without looking into its code. */
export const parser = new Lenient(markdown);

/** Finds only blocks, which is faster. */
export const blockParser = new Lenient(markdown.configure({ parseInline: [{ name: "Nothing", before: "Escape", parse: ({ end }) => end }] }));

/** It shares its `data` with CodeMirror's Markdown, so the commands for that work in it. */
export const language = new Language(commonmarkLanguage.data, new Lenient(markdown.configure({ wrap: code })), [], "markdown");

/** Returns the changes after which links to `name` say which thought that is: the one that `key` means. */
export function withKey(text: string, name: string, key: string): { from: number; to: number; insert: string }[] {
  return [...text.matchAll(THOUGHTS)]
    .filter(([, each]) => each === name)
    .map(({ index, 0: whole, 2: shown }) => ({
      from: index,
      to: index + whole.length,
      insert: `[[${key}|${shown || name}]]`,
    }));
}
