// The labels of the thoughts that shine on the land. The land itself has only their numbers.

import { useEffect, useRef, useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { ShownNode } from "../api/schema.ts";
import { afterEvents } from "../api/events.ts";
import type { SpaceId } from "../api/space.ts";

type Nodes = ReadonlyMap<number, ShownNode>;

/**
 * Returns nodes by number, as soon as they are there.
 *
 * Those that were asked for before stay, so that names are there at once when somebody comes
 * back. After a change all are asked for again, and those that nobody sees are forgotten.
 */
export function useShownNodes(space: SpaceId, numbers: readonly number[]): Nodes {
  const [nodes, setNodes] = useState<Nodes>(new Map());
  const [edition, setEdition] = useState(0);
  const read = useRef(edition);
  useEffect(() => {
    const isNew = read.current !== edition;
    const wanted = isNew ? numbers : numbers.filter((number) => !nodes.has(number));
    if (wanted.length === 0) {
      return;
    }
    ask("POST /v1/nodes/read", { space, body: { numbers: [...wanted] } }).then(
      ({ items }) => {
        read.current = edition;
        const found = items.map((node) => [node.number, node] as const);
        setNodes((before) => new Map([...(isNew ? [] : before), ...found]));
      },
      () => undefined, // the land stays without these names; `NoticeLine` tells why
    );
  }, [numbers.join(), edition]);
  useEffect(() => afterEvents(changesLabels, () => setEdition((before) => before + 1)), []);
  return nodes;
}

/** Whether an event changes what the land says of a thought: its label, or its echo. */
function changesLabels({ type }: { type: string }): boolean {
  return /^(?:node|consensus)\./.test(type);
}
