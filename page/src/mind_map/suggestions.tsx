// Offers the person's notes that are close in meaning to a topic, and not linked to it.

import { useEffect, useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { NodeDocument } from "../api/schema.ts";
import type { NodeRef } from "../api/space.ts";
import { useReading } from "../api/use_answer.ts";
import { Ember } from "../shell/ember.tsx";
import { Button } from "../shell/pieces.tsx";
import { nameOf } from "../shell/reading.ts";
import { type Action, shownKeys } from "./actions.ts";
import { topicName } from "./names.ts";
import { words } from "./texts.ts";
import type { View } from "./view.ts";
import { focusTree } from "./viewer.tsx";

const MOST_SHOWN = 3;
/** In a large map, the closest nodes are its own topics. */
const MOST_ASKED = 100;
const MOST_SOUGHT = 20;
const MOST_LINKED = 1000;
/** A label of two words is less close to a note than another note is. */
const THRESHOLD = 0.25;
const NO_NOTES = new Set(["topic", "tag", "file", "placeholder", "other-version"]);
/** Arrow keys pass over many topics. */
const REST_MS = 200;

export interface Suggestion extends Action {
  node: NodeDocument;
}

/** Returns a value once it has stayed the same for a moment, and else null. */
export function useSettled(value: string | null): string | null {
  const [settled, setSettled] = useState<string | null>(null);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), REST_MS);
    return () => clearTimeout(timer);
  }, [value]);
  return settled === value ? value : null;
}

/** `key` is null while nothing should be offered. Without a model, nothing is. */
export function useSuggestions(
  { space, tree }: View,
  key: string | null,
  isOfNote: boolean,
  attach: (node: NodeDocument) => unknown,
): Suggestion[] {
  const settled = useSettled(key);
  const topic = tree.topics.get(settled ?? "");
  const [owner, label] = isOfNote ? [tree.root, topic && topicName(topic)] : [topic?.key];
  const { value } = useReading(
    `${settled} ${label}`,
    async (signal) => (topic && owner ? unlinkedNotes({ space, key: owner }, label, signal) : []),
    (event) => event.type === "embedding.progress" || (event.from ?? event.key) === owner,
  );
  const free = (value ?? []).filter((node) => !tree.topics.has(node.key));
  return free.slice(0, MOST_SHOWN).map((node, index) => ({
    node,
    name: nameOf(node),
    keys: [`Alt+${index + 1}`],
    run: () => attach(node),
  }));
}

/** A topic of a note is no node, so notes are compared with its `label`. */
async function unlinkedNotes(
  { space, key }: NodeRef,
  label: string | undefined,
  signal: AbortSignal,
): Promise<NodeDocument[]> {
  const path = { key };
  const query = { limit: MOST_ASKED, threshold: THRESHOLD };
  const [close, around] = await Promise.all([
    label
      ? ask("GET /v1/search", {
          space,
          query: { ...query, limit: MOST_SOUGHT, q: label, mode: "vector" },
          signal,
        })
      : ask("GET /v1/nodes/{key}/resonant", { space, path, query, signal }),
    ask("GET /v1/nodes/{key}/neighbours", { space, path, query: { limit: MOST_LINKED }, signal }),
  ]);
  const linked = new Set(around.items.map(({ node }) => node.key));
  const nodes = close.items.map(({ node }) => node);
  return nodes.filter((node) => !linked.has(node.key) && !NO_NOTES.has(node.type));
}

export function Suggestions({ items }: { items: readonly Suggestion[] }) {
  return (
    items.length > 0 && (
      <section class="mind-map-suggestions" aria-label={words.suggestions}>
        <h2 class="kind">{words.suggestions}</h2>
        {items.map(({ node, keys: [first = ""] = [], run }) => (
          <Button
            key={node.key}
            onClick={() => {
              focusTree();
              return run();
            }}
          >
            <Ember atp={node.energy.atp} />
            <span dir="auto">{nameOf(node)}</span>
            <kbd>{shownKeys(first)}</kbd>
          </Button>
        ))}
      </section>
    )
  );
}
