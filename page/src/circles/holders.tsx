// The circles of a collective node, each with its own text and the votes on that.

import type { HolderOfNode } from "../api/schema.ts";
import { words } from "./map_texts.ts";

export function Holders({ holders }: { holders: readonly HolderOfNode[] }) {
  return (
    <ul class="holders" aria-label={words.holders}>
      {holders.map(({ name, label, affirm, dissent }, place) => (
        <li class="thought-echo" key={place}>
          <q dir="auto">{label}</q>
          <small>
            <bdi>{name}</bdi>: {words.votes(affirm, dissent)}
          </small>
        </li>
      ))}
    </ul>
  );
}
