// The circles of a collective node, each with its own text and the votes on that.

import type { HolderOfNode } from "../api/schema.ts";
import { texts } from "../texts/texts.ts";

export function Holders({ holders }: { holders: readonly HolderOfNode[] }) {
  return (
    <ul class="holders" aria-label={texts.map.holders}>
      {holders.map(({ name, label, affirm, dissent }, place) => (
        <li class="thought-echo" key={place}>
          <q dir="auto">{label}</q>
          <small>
            <bdi>{name}</bdi>: {texts.map.votes(affirm, dissent)}
          </small>
        </li>
      ))}
    </ul>
  );
}
