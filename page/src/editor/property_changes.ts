// Changes a property together with what it says: the title, tags and links.
//
// The file of a note is written from those. If they stayed, it would get its old property back.

import { abilities } from "../api/abilities.ts";
import { Problem, ask } from "../api/client.ts";
import type { NamedNode } from "../api/schema.ts";
import type { NodeRef, VaultNode } from "../api/space.ts";
import { type Command, refusalIn, sendBatch, tagging } from "../actions/steps.ts";
import { loadMessages } from "../texts/messages.ts";
import { countEdit } from "../actions/pulses.ts";
import { namesIn } from "./property_values.ts";

const REFUSED = 422;
const MOST_LINKS = 1000;

type Properties = Record<string, unknown>;

/** Null removes the property. All is one step, for undo. */
export async function changeProperty(node: VaultNode, name: string, value: unknown): Promise<void> {
  const { space, key } = node;
  if (abilities.outbox) {
    await abilities.outbox.change(node, { property: name, before: node.metadata[name] ?? null, value });
    return countEdit(node);
  }
  const { metadata } = await ask("GET /v1/nodes/{key}", { space, path: { key } });
  const label = name === "title" && value !== null && value !== "" ? { label: String(value) } : {};
  const links = await linkChanges({ space, key }, metadata, name, value);
  const answer = await sendBatch(space, [{ op: "patch_node", key, metadata: { [name]: value }, ...label }, ...links]);
  await loadMessages();
  const refusal = refusalIn(answer);
  if (refusal !== null) {
    throw new Problem(refusal.detail, REFUSED);
  }
  countEdit({ space, key });
}

async function linkChanges({ space, key }: NodeRef, metadata: Properties, name: string, value: unknown): Promise<Command[]> {
  const path = { key };
  const named = async (body: string): Promise<NamedNode[]> =>
    body === "" ? [] : (await ask("POST /v1/nodes/{key}/named", { space, path, body })).items;
  const [before, after] = await Promise.all([named(namesIn(name, metadata[name])), named(namesIn(name, value))]);
  const added = after
    .filter((each) => !each.linked && !before.some((old) => old.key === each.key))
    .flatMap(({ key: to, type }): Command[] =>
      type === "tagged" ? (tagging([key], to.slice("tag:".length)) ?? []) : [{ op: "put_edge", from: key, to, type }],
    );
  if (before.length === 0) {
    return added;
  }
  const all = Object.entries({ ...metadata, [name]: value }).map((each) => namesIn(...each));
  const still = await named([...all, await ask("GET /v1/nodes/{key}/body", { space, path })].join("\n\n"));
  const gone = before.filter((old) => !still.some((each) => each.key === old.key));
  const { items } = await ask("GET /v1/edges", { space, query: { from: key, limit: MOST_LINKS } });
  const removed = items.filter(({ to, type }) => gone.some((each) => each.key === to && [each.type, name].includes(type)));
  return [...added, ...removed.map(({ id }) => ({ op: "delete_edge", id }))];
}
