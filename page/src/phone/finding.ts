// Finds kept notes by words and by names, while there is no daemon to ask.

import type { SearchHit } from "../api/schema.ts";
import { nameOf } from "../shell/reading.ts";
import type { Note } from "./storage.ts";

const [BEFORE, AFTER] = [40, 120]; // characters of an excerpt
const SIGNS: Record<string, string> = { "&": "&amp;", "<": "&lt;", ">": "&gt;" };
const foldedTexts = new WeakMap<Note, string>();

/** Returns a text in lower case and without accents. In NFC it keeps its length. */
function folded(text: string): string {
  return text.normalize("NFC").replace(/[\u00c0-\u024f\u0386-\u03ce\u1e00-\u1fff]/g, (each) => each.normalize("NFD")[0] ?? "").toLowerCase();
}

/** Returns the notes that have all words: first those with them in the title, then the newest. */
export function found(notes: readonly Note[], asked: string): SearchHit[] {
  const words = folded(asked).match(/[\p{L}\p{N}\p{M}]+/gu) ?? [];
  const hits = notes.flatMap((note): SearchHit[] => {
    const { node, text = "" } = note;
    const [label, body] = [folded(`${nameOf(node)}\n${node.label}`), foldedTexts.get(note) ?? folded(text)];
    foldedTexts.set(note, body);
    const others = words.filter((each) => !label.includes(each));
    if (words.length === 0 || !others.every((each) => body.includes(each))) {
      return [];
    }
    const at = body.indexOf(others[0] ?? "");
    const excerpt = others.length === 0 ? node.label : text.normalize("NFC").slice(Math.max(0, at - BEFORE), at + AFTER);
    const score = (others.length === 0 ? 1 : 0) + Number(label.startsWith(words[0] ?? ""));
    const [highlight, found_in] = [marked(excerpt, words), others.length === 0 ? "label" : "text"] as const;
    return [{ node, found_by: "words", found_in, highlight, score, resonance: null, passage: null, location: null, has_all_words: true }];
  });
  return hits.sort((a, b) => b.score - a.score || b.node.updated_at.localeCompare(a.node.updated_at));
}

const OPERATOR = /(?:^|[\s(])(?:-[^\s-]|["“„]|\/\S.*\/|\[[^[\]]{2,}\]|OR\s|(?:tag|path|file|content|line|block|section|task(?:-todo|-done)?|(?:match|ignore)-case):)/;

/** Whether the daemon would read more than words in a query. */
export function hasOperators(asked: string): boolean {
  return OPERATOR.test(asked);
}

const plain = (path: string) => path.normalize("NFC").toLowerCase().replace(/\.md$/, "");

/** Returns the file that Obsidian finds for a link in the file `from`. All paths begin with a source. */
export function nearestFile<File extends { path: string }>(files: readonly File[], name: string, from: string): File | undefined {
  const folder = plain(from).split("/").slice(0, -1);
  const steps = plain(name).split("/").filter((each) => each !== "." && each !== "");
  const end = steps.filter((each) => each !== "..").join("/");
  const start = name.startsWith(".") ? folder.slice(0, Math.max(1, folder.length - steps.lastIndexOf("..") - 1)) : folder.slice(0, 1);
  const rank = ({ path }: File) =>
    [`${start.join("/")}/${end}/`, `${folder.join("/")}/`, `${folder[0]}/`, ""].findIndex((each) => `${plain(path)}/`.startsWith(each));
  const fitting = files.filter(({ path }) => `/${plain(path)}`.endsWith(`/${end}`));
  return fitting.sort((a, b) => rank(a) - rank(b) || a.path.length - b.path.length)[0];
}

/** Returns the key of the one note that has a name as its key, or else as its title or an alias. */
export function called(notes: readonly Note[], name: string): string | undefined {
  const namesOf = ({ node }: Note) => [node.label, node.metadata["aliases"] ?? []].flat().map((each) => plain(String(each)));
  const byKey = notes.filter(({ node }) => plain(node.key) === plain(name));
  const [only, ...others] = byKey.length > 0 ? byKey : notes.filter((each) => namesOf(each).includes(plain(name)));
  return others.length === 0 ? only?.node.key : undefined;
}

/** Returns a text as the daemon writes an excerpt: escaped, with the words in `mark` elements. */
function marked(text: string, words: readonly string[]): string {
  const [whole, parts] = [text.normalize("NFC"), folded(text).split(new RegExp(`(${words.join("|")})`, "u"))];
  let end = 0;
  const written = parts.map(({ length }) => whole.slice(end, (end += length)).replace(/[&<>]/g, (sign) => SIGNS[sign] ?? ""));
  return written.map((part, at) => (at % 2 ? `<mark>${part}</mark>` : part)).join("");
}
