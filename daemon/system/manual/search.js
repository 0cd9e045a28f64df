// Searches the sections of the manual. Their text is loaded at the first search.

const MOST_RESULTS = 30;
const EXCERPT = 200;
const site = document.currentScript.src;
const field = document.querySelector("input[type=search]");
const results = document.querySelector("#search-results");
const article = document.querySelector("article");
let loading = null;

function load() {
  // The daemon's content policy accepts the address of a script only through this policy.
  const rules = { createScriptURL: (name) => new URL(name, site).href };
  const policy = self.trustedTypes?.createPolicy("fractality", rules) ?? rules;
  return new Promise((onload, onerror) => {
    const src = policy.createScriptURL("sections.js");
    document.head.append(Object.assign(document.createElement("script"), { src, onload, onerror }));
  });
}

function element(name, ...content) {
  const made = document.createElement(name);
  made.append(...content);
  return made;
}

/** Returns 0 unless the section has all words. Headings count most, and the guide comes first. */
function scoreOf([address, page, heading, text], words) {
  const [inPage, inHeading, inText] = [page, heading, text].map((each) => each.toLowerCase());
  const scores = words.map(
    (word) =>
      4 * inHeading.includes(word) +
      2 * inPage.includes(word) +
      Math.log2(Math.min(8, inText.split(word).length)),
  );
  const phrase = 3 * (words.length > 1 && inText.includes(words.join(" ")));
  const sum = scores.reduce((total, each) => total + each, phrase);
  return scores.includes(0) ? 0 : sum * (address.startsWith("guide/") ? 1.5 : 1);
}

function excerptOf(text, words) {
  const patterns = words.map((word) => word.replace(/[^\p{L}\p{N}]/gu, "\\$&"));
  const pattern = new RegExp(`(${patterns.join("|")})`, "i");
  const start = text.lastIndexOf(" ", text.search(pattern) - EXCERPT / 4) + 1;
  const end = text.indexOf(" ", start + EXCERPT);
  const parts = text.slice(start, end < 0 ? undefined : end).split(pattern);
  const marked = parts.map((part, at) => (at % 2 ? element("mark", part) : part));
  return element("p", start > 0 ? "… " : "", ...marked, end < 0 ? "" : " …");
}

function resultOf([address, page, heading, text], words) {
  const link = element("a", heading === page ? page : `${page} › ${heading}`);
  link.href = new URL(address, site).href;
  link.onclick = () => show(null); // it may be a section of this page
  const part = element("small", address.startsWith("guide/") ? " Guide" : " Reference");
  return element("li", link, part, excerptOf(text, words));
}

function show(content) {
  results.replaceChildren(...(content ?? []));
  results.hidden = content === null;
  article.hidden = content !== null;
}

async function search() {
  loading ??= load();
  await loading;
  const words = field.value.toLowerCase().match(/\S+/g);
  if (words === null) {
    return show(null);
  }
  const found = self.manualSections
    .map((section) => ({ section, score: scoreOf(section, words) }))
    .filter(({ score }) => score > 0)
    .sort((one, other) => other.score - one.score);
  const items = found.slice(0, MOST_RESULTS).map(({ section }) => resultOf(section, words));
  const count = found.length === 1 ? "1 result" : `${found.length || "No"} results`;
  show([element("h1", count), element("ol", ...items)]);
}

field.oninput = () =>
  search().catch(() => show([element("h1", "The search could not be loaded. Reload the page.")]));
field.onkeydown = ({ key }) => key === "Enter" && results.querySelector("a")?.click();
