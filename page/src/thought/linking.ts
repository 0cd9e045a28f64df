// Links thoughts, and finds those that a text calls by a name.

import { ask } from "../api/client.ts";
import type { NodeDocument } from "../api/schema.ts";
import { signalInSpace } from "../api/space.ts";
import { located, referenceTo } from "../spaces/references.ts";

/** The type of a link that somebody makes by a click. */
export const RELATED = "related";
/** The type of a link that stands in a text. To a file it is `ATTACHMENT`. */
export const NAMED = "link";
const MOST_LETTERS = 500; // of a search
const NAMESAKES = 20;

/** A name in a text that no thought has, or several have. */
interface Unclear {
  name: string;
  /** The key of the thought with this text. */
  from: string;
  /** Called with the thought that is meant. */
  onChosen: (node: NodeDocument, isNew: boolean) => void;
}

/** The name about which the page asks, or null. */
export const unclear = signalInSpace<Unclear | null>(null);

export async function link(from: string, to: string, type = RELATED): Promise<void> {
  await ask("PUT /v1/edges", { body: { from, to, type } });
}

/** Makes a thought that a text names. The daemon derives the link from the text. */
export async function makeNamed(from: string, name: string): Promise<NodeDocument> {
  const { node } = await ask("POST /v1/thoughts", { body: { text: name, place: { beside: from } } });
  return node;
}

/** Returns what the text of `from` means by the target of a link, or null if nothing has this name. Both are references. */
export async function meantBy(name: string, from: string): Promise<string | null> {
  if (name.trim() === "") {
    return from; // `[[#Heading]]`
  }
  const writer = located(from);
  const { key, elsewhere } = await ask("GET /v1/nodes/{key}/meant", { ...writer, query: { name } });
  if (elsewhere) {
    return referenceTo({ key: elsewhere.key, space: elsewhere.personal ? null : elsewhere.space });
  }
  return key && referenceTo({ key, space: writer.space });
}

/** Returns what means a thought in `[[…]]` in the text of `from`: the name of its file, as a rule. */
export async function linkName({ key, label }: Pick<NodeDocument, "key" | "label">, from: string): Promise<string> {
  const query = { q: label.slice(0, MOST_LETTERS), limit: NAMESAKES };
  const { items } = await ask("GET /v1/nodes/{key}/completions", { path: { key: from }, query });
  return items.find(({ node }) => node.key === key)?.name ?? key;
}
