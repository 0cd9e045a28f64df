import assert from "node:assert/strict";
import { test } from "node:test";
import { directionOf } from "./direction.ts";
import { headingLinks, headingsIn } from "./headings.ts";
import { parser } from "./markdown_language.ts";
import { placeIn } from "./places.ts";

const TEXT = [
  "# Soup",
  "## Salt",
  "## **Hot** [pot](https://a.example) | `C#` ^top",
  "```\n# no heading\n```",
  "Bread\n=====",
  "## Salt",
  "## Salt",
  "> ## [[Mill|the mill]] ##",
  "##",
].join("\n\n");

test("each link that is offered leads to its heading", () => {
  const links = headingLinks(headingsIn(parser.parse(TEXT), (from, to) => TEXT.slice(from, to)));
  assert.deepEqual(
    links.map(({ link }) => link),
    ["Soup", "Salt", "Hot pot C top", "Bread", "Bread#Salt", "Mill the mill"],
  );
  for (const { heading, link } of links) {
    assert.equal(placeIn(TEXT, `#${link}`)?.from, heading.from);
  }
});

test("the first letter that is read gives the direction", () => {
  const fromRight = ["> [!note] שלום", "- [x] سقف", "| 1 | שם |", "![[a.png]] [[mill|טחנה]] a"];
  assert.deepEqual(new Set(fromRight.map(directionOf)), new Set(["rtl"]));
  assert.deepEqual(["a שלום", "屋根", "- 12"].map(directionOf), ["ltr", "ltr", null]);
});
