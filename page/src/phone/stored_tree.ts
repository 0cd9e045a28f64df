// Lists the folders and tags of the kept notes, while there is no daemon to ask.

import type { TreeEntry } from "../api/schema.ts";
import type { Note } from "./storage.ts";

const TAG = "tag:";
const NOTE = /\.md$/i;
const CODE = /^(`{3,}|~{3,})[\s\S]*?^\1|`[^`\n]*`/gm;
const IN_TEXT = /(?<!\S)#([\p{L}\p{N}\p{M}_/-]*[\p{L}_-][\p{L}\p{N}\p{M}_/-]*)/gu;

const byName = new Intl.Collator([], { numeric: true });

/** Returns what is right in a folder, as `GET /v1/tree` does. `below` is empty for the top. */
export function inFolder(notes: readonly Note[], below: string): TreeEntry[] {
  const prefix = below && `${below}/`;
  const found = new Map<string, TreeEntry>();
  for (const { node } of notes) {
    const path = node.source ? `${node.source.name}/${node.source.item}` : "";
    if (NOTE.test(path) && path.startsWith(prefix)) {
      const [name = "", deeper] = path.slice(prefix.length).split("/");
      const count = (found.get(name)?.count ?? 0) + 1;
      const leaf = entry(name.replace(NOTE, ""), node.key, path);
      found.set(name, deeper ? entry(name, null, prefix + name, count) : leaf);
    }
  }
  return sorted(found.values());
}

/** Returns the nested tags and the notes of a tag. `below` is its key, or empty for the top. */
export function withTag(notes: readonly Note[], below: string): TreeEntry[] {
  const labels = new Map<string, string>();
  const children = new Map<string, Set<string>>();
  const put = (parent: string, key: string, label: string) => {
    children.set(parent, (children.get(parent) ?? new Set<string>()).add(key));
    labels.set(key, label);
  };
  for (const { node, tags = [] } of notes) {
    for (let tag of tags) {
      put(tag, node.key, node.label);
      while (tag !== "") {
        const parent = tag.slice(0, Math.max(0, tag.lastIndexOf("/")));
        put(parent, tag, `#${tag.slice(TAG.length)}`);
        tag = parent;
      }
    }
  }
  const keys = [...(children.get(below) ?? [])];
  return sorted(keys.map((key) => entry(labels.get(key) ?? "", key, key, children.get(key)?.size)));
}

/** Returns the keys of a note's tags after an edit on the phone. The daemon reads the text anew later. */
export function tagsAfter(tags: readonly string[], before: string, after: string): string[] {
  const [had, has] = [tagsIn(before), tagsIn(after)];
  return [...new Set([...tags.filter((each) => !had.has(each)), ...has])];
}

function tagsIn(text: string): Set<string> {
  const found = text.replace(CODE, "").normalize("NFC").toLowerCase().matchAll(IN_TEXT);
  return new Set([...found].map(([, name = ""]) => TAG + name.replace(/^\/+|\/+$/g, "")));
}

function entry(name: string, key: string | null, below: string, count = 0): TreeEntry {
  return { name, key, below, count, is_empty: false };
}

/** Those with children come first. */
function sorted(entries: Iterable<TreeEntry>): TreeEntry[] {
  return [...entries].sort(
    (a, b) => Number(a.count === 0) - Number(b.count === 0) || byName.compare(a.name, b.name),
  );
}
