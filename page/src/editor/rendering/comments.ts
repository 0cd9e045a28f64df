// Removes the comments from a text that is rendered for other people.

import { Text } from "@codemirror/state";
import { COMMENT_TYPE, commentCallouts } from "../comment_callouts.ts";
import { parser } from "../markdown_language.ts";
import type { Span } from "../places.ts";

const CODE = /^(?:InlineCode|FencedCode|CodeBlock|Escape)$/;

interface Scan {
  /** The text with its code blanked out. */
  prose: string;
  /** Where the editor sees a comment begin. */
  opening: Set<number>;
  /** The line numbers of fenced code. */
  fenced: Set<number>;
}

/** Returns a text without its `%%`, HTML and callout comments. In code, their marks are text. */
export function withoutComments(text: string): string {
  if (!/%%|<!--/.test(text) && !COMMENT_TYPE.test(text)) {
    return text;
  }
  const doc = Text.of(text.split("\n"));
  const scan = scanned(text, doc);
  // Both kinds are sought in the whole text: removing one first could take a mark of the other.
  const comments = [...markedComments(text, scan), ...commentCallouts(doc, scan.fenced)];
  let kept = "";
  let at = 0;
  for (const { from, to } of comments.sort((one, other) => one.from - other.from)) {
    kept += text.slice(at, from);
    at = Math.max(at, to);
  }
  return kept + text.slice(at);
}

function* markedComments(text: string, { prose, opening }: Scan): Generator<Span> {
  const marks = /%%|<!--/g;
  let left = countMarks(prose);
  for (let mark = marks.exec(prose); mark !== null; mark = marks.exec(prose)) {
    const isHtml = mark[0] === "<!--";
    const isKnown = opening.has(mark.index);
    const closing = isHtml ? "-->" : "%%";
    // A comment may go on in another paragraph, but a mark without a partner is text: "50%% more".
    if (!isKnown && (isHtml || left % 2 === 1)) {
      left -= Number(!isHtml);
      continue;
    }
    const end = prose.indexOf(closing, mark.index + 2);
    const to = end === -1 ? text.length : end + closing.length;
    const hasOwnLines = text[mark.index - 1] === "\n" && text[to] === "\n";
    yield { from: mark.index, to: to + Number(hasOwnLines) };
    left -= countMarks(prose.slice(mark.index, to));
    marks.lastIndex = to;
  }
}

function scanned(text: string, doc: Text): Scan {
  const opening = new Set<number>();
  const fenced = new Set<number>();
  let prose = "";
  parser.parse(text).iterate({
    enter({ name, from, to }) {
      if (name === "FencedCode") {
        for (let line = doc.lineAt(from).number; line <= doc.lineAt(to).number; line++) {
          fenced.add(line);
        }
      }
      if (CODE.test(name)) {
        prose += text.slice(prose.length, from) + " ".repeat(to - from);
        return false;
      }
      if (/^(?:Aside|Comment|CommentBlock)$/.test(name)) {
        opening.add(from);
      } else if (name === "HTMLBlock") {
        for (const comment of text.slice(from, to).matchAll(/%%.*?%%|<!--/gs)) {
          opening.add(from + comment.index);
        }
      }
      return true;
    },
  });
  return { prose: prose + text.slice(prose.length), opening, fenced };
}

function countMarks(text: string): number {
  return text.split("%%").length - 1;
}
