// Recognises topics after a text was changed elsewhere, so that they stay selected and folded.

import type { Entry, Structure } from "./structure.ts";

let count = 0;

/** No node has such a key, so it differs from that of the root. */
export function freshKey(): string {
  return `\t${count++}`;
}

/** Gives the entries of `now` the keys that they had in `before`, or new ones. */
export function withKeys(now: Structure, before: Structure): Structure {
  const free = new Set(before.entries.slice(1));
  now.root.key = before.root.key;
  const match = (signOf: (entry: Entry) => string, mustBeUnique = false) => {
    const open = now.entries.filter(({ key }) => key === "");
    const [old, rivals] = [grouped(free, signOf), grouped(mustBeUnique ? open : [], signOf)];
    for (const entry of open) {
      const sign = signOf(entry);
      const isUnique = old.get(sign)?.length === 1 && rivals.get(sign)?.length === 1;
      const former = isUnique || !mustBeUnique ? old.get(sign)?.pop() : undefined;
      if (former !== undefined) {
        entry.key = former.key;
        free.delete(former);
      }
    }
  };
  const previous = new Map<Entry, Entry | undefined>();
  for (const { children } of [...before.entries, ...now.entries]) {
    for (const [index, child] of children.entries()) {
      previous.set(child, children[index - 1]);
    }
  }
  match(({ label }) => label, true);
  match(({ parent, label }) => `${parent?.key}\n${label}`);
  match(({ label }) => label);
  match((entry) => `${entry.parent?.key}\n${previous.get(entry)?.key}`); // it was renamed
  for (const entry of now.entries) {
    entry.key ||= freshKey();
  }
  return now;
}

/** Each group has its first entry last. */
function grouped(entries: Iterable<Entry>, signOf: (entry: Entry) => string): Map<string, Entry[]> {
  const groups = new Map<string, Entry[]>();
  for (const entry of [...entries].reverse()) {
    const group = groups.get(signOf(entry)) ?? [];
    group.push(entry);
    groups.set(signOf(entry), group);
  }
  return groups;
}
