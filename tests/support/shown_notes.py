"""Asks a browser what a page shows, and what our rendering of a note shows."""

import json
import subprocess
from contextlib import contextmanager
from html import escape
from pathlib import Path
from tempfile import TemporaryDirectory

PAGE = Path(__file__).parents[2] / "page"
SHOWN = r"""(html) => {
  document.documentElement.innerHTML = html;
  const all = (selector) => [...document.body.querySelectorAll(selector)];
  for (const each of all(".katex")) {
    each.replaceWith(each.querySelector("annotation").textContent);
  }
  const isShown = (element) => element.checkVisibility();
  const found = { text: "", struck: "", raised: "", lowered: "" };
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const { data, parentElement } = texts.currentNode;
    const styles = [];
    for (let above = parentElement; above; above = above.parentElement) {
      if (!above.matches(".to-do-children-checked")) {
        styles.push(getComputedStyle(above));
      }
    }
    const text = isShown(parentElement) ? data.replace(/\s/g, "") : "";
    const where = (holds) => (styles.some(holds) ? text : "");
    found.text += text;
    found.struck += where((each) => each.textDecorationLine.includes("through"));
    found.raised += where((each) => each.verticalAlign === "super");
    found.lowered += where((each) => each.verticalAlign === "sub");
  }
  const boxes = "[type=checkbox], en-todo, .checkbox, li[style*=--en-checked]";
  const ticked = "[checked]:not([checked=false]), .checkbox-on, [style*='d:true']";
  const web = all("a[href^=http], img[src^=http]").filter(isShown);
  return {
    ...found,
    boxes: all(boxes).filter(isShown).map((each) => each.matches(ticked)),
    addresses: web.map((each) => each.href ?? each.src),
    pictures: all("img:not([src^=http]), en-media[type^=image]").filter(isShown).length,
  };
}"""


def html_of(part):
    if isinstance(part, str):
        return escape(part)
    if "formula" in part:
        return escape(part["formula"].strip("$"))
    if "tag" not in part:
        return "<img>" if "embed" in part else part.get("html", "")
    attributes = "".join(f' {n}="{escape(v)}"' for n, v in part["attributes"].items())
    inner = "".join(map(html_of, part["children"]))
    return f"<{part['tag']}{attributes}>{inner}</{part['tag']}>"


def rendered(texts):
    """Return the HTML that the web app makes of each text."""
    with TemporaryDirectory() as folder:
        building = "build.js", "--tests", "src/editor/rendering/reference.ts", folder
        subprocess.run(["node", *building], cwd=PAGE, check=True)
        lines = subprocess.run(
            ["node", f"{folder}/reference.mjs"],
            input="\n".join(map(json.dumps, texts)).encode(),
            stdout=subprocess.PIPE,
            check=True,
        ).stdout.splitlines()
    return ["".join(map(html_of, json.loads(line))) for line in lines]


@contextmanager
def comparing(browser):
    """Yield a function that returns how two pages differ. They can fetch nothing."""

    def differences(original, ours):
        before, after = page.evaluate(SHOWN, original), page.evaluate(SHOWN, ours)
        # Addresses in plain text become links, which loses nothing.
        after["addresses"] = [e for e in before["addresses"] if e in after["addresses"]]
        return {n: (before[n], after[n]) for n in before if before[n] != after[n]}

    with browser.new_context(java_script_enabled=False, offline=True) as context:
        context.route("**", lambda route: route.abort())
        page = context.new_page()
        page.set_content("<!doctype html>")
        yield differences
