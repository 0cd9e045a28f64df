import assert from "node:assert/strict";
import { test } from "node:test";
import { TreeFragment } from "@lezer/common";
import { allowed, tagOf } from "./html/allowlist.ts";
import { parser } from "./markdown_language.ts";

function found(kind: RegExp, text: string): string[] {
  const parts: string[] = [];
  parser.parse(text).iterate({
    enter: ({ name, from, to }) => void (kind.test(name) && parts.push(text.slice(from, to))),
  });
  return parts;
}

test("a formula may begin after words, and end before them", () => {
  for (const formula of ["$$a\n= b$$", "$$\na\n$$", "$$\\text{if $x$}$$", "$\\text{if $x$}$"]) {
    for (const before of ["", "So ", "- "]) {
      assert.deepEqual(found(/^Formula/, `${before}${formula} and $c$`), [formula, "$c$"]);
    }
  }
  assert.deepEqual(found(/^Formula/, "So $$\na^2\n+ b\n=\nc\n$$ too"), ["$$\na^2\n+ b\n=\nc\n$$"]);
  assert.deepEqual(found(/^Formula/, "- Cafe $$\n- Inn $$\n\nUse `$$` or `$$`"), []);
});

test("an empty line does not end an environment or a comment", () => {
  const formula = "$$\n\\begin{align}\na\n\nb\n\\end{align}\n\n$$";
  assert.deepEqual(found(/^Formula/, formula), [formula]);
  assert.deepEqual(found(/^Formula/, "$$\na\n\nb_2\n$$ or$$\nc\n$$"), [
    "$$\na\n\nb_2\n$$",
    "$$\nc\n$$",
  ]);
  assert.deepEqual(found(/^Comment/, "%%\na\n\nb\n%%\nc"), ["%%\na\n\nb\n%%"]);
  assert.deepEqual(found(/^Comment/, "a %% b\n%%\nc"), []);
});

test("tags pair as they nest", () => {
  const pairs = (text: string) => found(/^HTMLElement/, text);
  assert.deepEqual(pairs("a <B>b <b>c</b></b>"), ["<B>b <b>c</b></b>", "<b>c</b>"]);
  assert.deepEqual(pairs("a <b><i>b</b></i>"), ["<b><i>b</b>"]);
  assert.deepEqual(pairs("a <b =>*b*</b> <u>`</u>` <script>c</script>"), []);
});

test("any character ticks a task, but a link is none", () => {
  assert.deepEqual(found(/^TaskMarker/, "- [/] a\n- [-] b\n- [c](d)\n\n[?] e"), ["[/]", "[-]"]);
});

test("only harmless attributes and styles are kept", () => {
  const style = "COLOR:rgb(1,2,3);margin:0 -9px;position:fixed;background:url(a);width:calc(1px)";
  assert.deepEqual(allowed(tagOf(`<font id=a onclick='b' title="&lt;" style="${style}">`)), {
    name: "span",
    attributes: { title: "<", style: "color: rgb(1,2,3)" },
  });
  assert.equal(allowed(tagOf("<form>")), null);
});

test("a formula that is not closed leaves the next ones alone", () => {
  for (const next of ["$$\nb^2\n$$", "$$b^2$$", "$$\\frac{b}{2}\n$$"]) {
    for (const cut of ["$$\na^2\n\n", "$$a^2$\n", "$$\n\\begin{align}\na\n\nSome words.\n\n"]) {
      const all = found(/^Formula/, `${cut}${next}\n\nSo $c$.\n\n$$\nd\n$$`);
      assert.deepEqual(all.slice(1), [next, "$c$", "$$\nd\n$$"], cut + next);
    }
  }
});

test("an environment after words may begin with an empty line", () => {
  const formula = "$$\\begin{align}\n\na\n\\end{align}$$";
  for (const before of ["So: ", "First\nthen ", "- So "]) {
    const text = before + (before[0] === "-" ? formula.replaceAll("\n", "\n  ") : formula);
    assert.deepEqual(found(/^Formula/, text), [text.slice(before.length)]);
  }
});

test("a formula between lines of dollars may have empty lines", () => {
  for (const tex of ["a\n\nb", "\nx + y\n", "a = 1\n\n\nb = 2", "a\n\nfor all x\n\n- c"]) {
    const formula = `$$\n${tex}\n$$`;
    assert.deepEqual(found(/^Formula/, `${formula}\nSo.\n\n${formula}`), [formula, formula]);
  }
  assert.deepEqual(found(/^Formula/, "$$\na\n\nThen:\n$$\nb^2\n$$"), ["$$\na", "$$\nb^2\n$$"]);
});

test("typing the last dollars closes a formula that began paragraphs above", () => {
  const open = `${"Words.\n\n".repeat(40)}$$\n${"a + b\n\n".repeat(40)}c\n$`;
  const change = { fromA: open.length, toA: open.length, fromB: open.length, toB: open.length + 1 };
  const fragments = TreeFragment.applyChanges(TreeFragment.addTree(parser.parse(open)), [change]);
  assert.equal(parser.parse(`${open}$`, fragments).topNode.lastChild?.from, open.indexOf("$"));
});
