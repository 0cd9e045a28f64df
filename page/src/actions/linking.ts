// Links thoughts, and finds those that a text calls by a name.

import { signal } from "@preact/signals";
import { ask } from "../api/client.ts";
import type { NodeDocument } from "../api/schema.ts";
import { type NodeRef, type VaultNode, type SpaceId, located } from "../api/space.ts";

/** The type of a link that somebody makes by a click. */
export const RELATED = "related";
/** The type of a link that stands in a text. To a file it is `ATTACHMENT`. */
export const NAMED = "link";
const MOST_LETTERS = 500; // of a search
const NAMESAKES = 20;

/** A name in a text that no thought has, or several have. */
interface Unclear {
  name: string;
  /** The thought with this text. */
  from: NodeRef;
  /** Called with the thought that is meant. */
  onChosen: (node: VaultNode, isNew: boolean) => void;
}

/** The name about which the page asks, or null. */
export const unclear = signal<Unclear | null>(null);

export async function link(space: SpaceId, from: string, to: string, type = RELATED): Promise<void> {
  await ask("PUT /v1/edges", { space, body: { from, to, type } });
}

/** Makes a thought that a text names. The daemon derives the link from the text. */
export async function makeNamed(from: NodeRef, name: string): Promise<NodeDocument> {
  const { node } = await ask("POST /v1/thoughts", { space: from.space, body: { text: name, place: { beside: from.key } } });
  return node;
}

/** Returns what the text of `from` means by the target of a link, or null if nothing has this name. */
export async function meantBy(name: string, from: NodeRef): Promise<NodeRef | null> {
  if (name.trim() === "") {
    return from; // `[[#Heading]]`
  }
  const { key, elsewhere } = await ask("GET /v1/nodes/{key}/meant", { ...located(from), query: { name } });
  if (elsewhere) {
    return { key: elsewhere.key, space: elsewhere.personal ? null : elsewhere.space };
  }
  return key ? { key, space: from.space } : null;
}

/** Returns what means a thought in `[[…]]` in the text of `from`: the name of its file, as a rule. */
export async function linkName({ key, label }: Pick<VaultNode, "key" | "label">, from: NodeRef): Promise<string> {
  const query = { q: label.slice(0, MOST_LETTERS), limit: NAMESAKES };
  const { items } = await ask("GET /v1/nodes/{key}/completions", { ...located(from), query });
  return items.find(({ node }) => node.key === key)?.name ?? key;
}
