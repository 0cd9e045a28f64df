// Finds TeX between dollars: within a paragraph, and as a block of its own.

import { type Input, TreeFragment } from "@lezer/common";
import type { BlockContext, LeafBlockParser, Line, MarkdownConfig } from "@lezer/markdown";

const DISPLAY = /^\$\$(?!\$)(?:\\.|[^$\\`]|\$(?!\$))+\$\$/s;
/** Prices are no formulas: no blank stands inside the dollars, and no digit follows them. */
const INLINE = /^\$(?![\s$])(?:\\.|[^$\\\n`])+(?<!\s)\$(?!\d)/;
/** Text within a formula may hold formulas. */
const NESTED = /\\(?:text[a-z]*|[mh]box)\{(?:[^{}\n]|\{[^{}\n]*\})*\}/g;
const TASK_OR_TABLE = /^\[.\] |^\s*\||--:? ?\|/;
const LIKE_TEX = /^[^$]*[\\^_=]|^[\s>]*\$\$\s*$/;
const LONGEST = 4000; // more would make long paragraphs slow

const begins = ({ text, pos }: Line) => /^\$\$(?!.*\$\$)/.test(text.slice(pos));
const count = (text: string, sought: string) => text.split(sought).length - 1;
/** Whether a `$$` of a paragraph still waits for its end. */
const isOpen = (text: string) => count(text.replace(/`[^`]*`|\\./g, " "), "$$") % 2 === 1;

/** TeX that is no sentence. */
const isTex = (text: string) =>
  /^[^$]*[\\^_=]/.test(text) && !/^[\s>#*-]*(?:\p{L}+,? ){2}/u.test(text);

/** Whether the `$$` of a line begins the next formula. `isCut` says that this one seems to have ended. */
function beginsNext(context: BlockContext, { text, pos }: Line, isCut: boolean): boolean {
  const [, after] = /^\$\$(.*)/.exec(text.slice(pos)) ?? [];
  if (after === undefined) {
    return false;
  }
  const isWhole = /^[^\s$].*\$\$\s*$/.test(after);
  return isWhole || (isCut && isTex(after.trim() === "" ? context.peekLine() : after));
}

/** Whether words are followed by an environment that goes on after an empty line. */
function opensEnvironment(context: BlockContext, { text, pos }: Line): boolean {
  return (
    /\$\$\s*\\begin\{[^$]*$/.test(text) &&
    isOpen(text) &&
    !TASK_OR_TABLE.test(text.slice(pos)) &&
    /^[\s>]*$/.test(context.peekLine())
  );
}

/** Whether the next `$$` ends its line and begins no formula, with no heading or code before it. */
function isClosedBelow(context: BlockContext, from: number): boolean {
  const { input } = context as BlockContext & { input: Input }; // `peekLine` sees only one line
  const below = input.read(context.lineStart, Math.min(from + LONGEST, input.length));
  const end = below.indexOf("$$");
  const [, next] = /^\$\$[ \t\r]*(?:\n|$)(.*)/.exec(below.slice(end)) ?? [];
  return next !== undefined && !isTex(next) && !/^[ >]*(?:#+ |```)/m.test(below.slice(0, end));
}

/** Ends a reusable part of a tree before a formula that the change after this part may have closed. */
export function beforeOpenFormula(fragment: TreeFragment, input: Input): TreeFragment {
  const { from, to, tree, offset, openStart, openEnd } = fragment;
  const start = Math.max(from, to - LONGEST);
  for (const { index } of openEnd ? input.read(start, to).matchAll(/\$\$/g) : []) {
    const node = tree.resolve(start + index + offset, 1);
    const end = Math.min(node.to - offset, to);
    if (
      node.name === "FormulaBlock" &&
      node.from - offset === start + index &&
      count(input.read(start + index, end), "$$") < 2
    ) {
      return new TreeFragment(from, start + index, tree, offset, openStart, true);
    }
  }
  return fragment;
}

/** Reads up to the closing `$$`. `before` is the part of the formula in the line above. */
function readBlock(context: BlockContext, line: Line, from: number, before = ""): true {
  let to = from;
  let isCut = false;
  let environments = count(before, "\\begin{") - count(before, "\\end{");
  // A formula that is not closed yet ends at an empty line before prose, so that it does not take all the text.
  const goesOn = () =>
    line.pos < line.text.length ||
    (environments > 0 && to - from < LONGEST) ||
    LIKE_TEX.test(context.peekLine()) ||
    (to - from < LONGEST && isClosedBelow(context, from));
  do {
    const end = context.lineStart <= from ? -1 : line.text.indexOf("$$");
    if (end >= 0 && beginsNext(context, line, isCut)) {
      break;
    }
    if (end >= 0) {
      const after = line.text.slice(end + 2);
      const rest = isOpen(after) ? after.slice(0, after.lastIndexOf("$$")) : after;
      to = context.lineStart + end + 2;
      context.addElement(context.elt("FormulaBlock", from, to));
      if (rest.trim() !== "") {
        const words = context.parser.parseInline(rest, to);
        context.addElement(context.elt("Paragraph", to, to + rest.length, words));
      }
      if (rest !== after) {
        return readBlock(context, line, to + rest.length); // the next one begins in this line
      }
      context.nextLine();
      return true;
    }
    environments += count(line.text, "\\begin{") - count(line.text, "\\end{");
    to = context.lineStart + line.text.length;
    isCut = line.pos === line.text.length || /[^$\\]\$\s*$/.test(line.text);
  } while (context.nextLine() && goesOn());
  context.addElement(context.elt("FormulaBlock", from, to));
  return true;
}

/** A long formula after words becomes a block, or a line such as `+ b` would begin a list. */
const afterWords: LeafBlockParser = {
  finish: () => false,
  nextLine(context, line, leaf) {
    if (!LIKE_TEX.test(line.text) || line.text.includes("$$")) {
      return false; // it may be a price, or it ends here
    }
    const { content, start } = leaf;
    const at = content.indexOf("$$", content.lastIndexOf("\n"));
    if (at < 0 || TASK_OR_TABLE.test(content) || !isOpen(content)) {
      return false;
    }
    const words = content.slice(0, content.lastIndexOf("$$"));
    const from = start + words.length;
    context.addLeafElement(
      leaf,
      context.elt("Paragraph", start, from, context.parser.parseInline(words, start)),
    );
    return readBlock(context, line, from, content.slice(words.length));
  },
};

export const formulaSyntax: MarkdownConfig = {
  defineNodes: ["Formula", { name: "FormulaBlock", block: true }],
  parseInline: [
    {
      name: "Formula",
      before: "Link",
      parse(context, next, from) {
        if (next !== "$".charCodeAt(0)) {
          return -1;
        }
        const ahead = context.slice(from, from + LONGEST);
        const masked = ahead.replace(NESTED, (text) => text.replaceAll("$", "x"));
        const found = DISPLAY.exec(masked) ?? INLINE.exec(masked);
        return found
          ? context.addElement(context.elt("Formula", from, from + found[0].length))
          : -1;
      },
    },
  ],
  parseBlock: [
    {
      name: "FormulaBlock",
      before: "LinkReference",
      endLeaf: (_, line, leaf) => begins(line) && !isOpen(leaf.content),
      parse: (context, line) =>
        begins(line) && readBlock(context, line, context.lineStart + line.pos),
      leaf: () => afterWords,
    },
    {
      name: "EnvironmentAfterWords", // the empty line would end the paragraph before `afterWords` sees it
      endLeaf: (context, line, leaf) => opensEnvironment(context, line) && !isOpen(leaf.content),
      parse(context, line) {
        if (!opensEnvironment(context, line)) {
          return false;
        }
        const start = context.lineStart + line.pos;
        const words = line.text.slice(line.pos, line.text.lastIndexOf("$$"));
        const from = start + words.length;
        const parts = context.parser.parseInline(words, start);
        context.addElement(context.elt("Paragraph", start, from, parts));
        return readBlock(context, line, from);
      },
    },
  ],
};
