// Removes the comments from a text that is rendered for other people.

import { parser } from "../markdown_language.ts";

const CODE = /^(?:InlineCode|FencedCode|CodeBlock|Escape)$/;

/** Returns a text without its `%%` and HTML comments. In code, their marks are text. */
export function withoutComments(text: string): string {
  if (!/%%|<!--/.test(text)) {
    return text;
  }
  const { prose, opening } = scanned(text);
  const marks = /%%|<!--/g;
  let kept = "";
  let from = 0;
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
    kept += text.slice(from, mark.index);
    from = to + Number(hasOwnLines);
    left -= countMarks(prose.slice(mark.index, to));
    marks.lastIndex = to;
  }
  return kept + text.slice(from);
}

/** Returns the text with its code blanked out, and where the editor sees a comment begin. */
function scanned(text: string): { prose: string; opening: Set<number> } {
  const opening = new Set<number>();
  let prose = "";
  parser.parse(text).iterate({
    enter({ name, from, to }) {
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
  return { prose: prose + text.slice(prose.length), opening };
}

function countMarks(text: string): number {
  return text.split("%%").length - 1;
}
