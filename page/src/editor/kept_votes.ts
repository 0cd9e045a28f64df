// What the votes in the properties of a kept node count, as in daemon/programs/kept_votes.py.

import type { HolderOfNode, NodeDocument } from "../api/schema.ts";

type Kept = Pick<NodeDocument, "type" | "metadata">;

/** Returns what `affirm` and `dissent` count, if it is not the votes on the label. */
export function votesCounted({ type, metadata }: Kept): "differentTexts" | "wholeNode" | null {
  if (!("affirm" in metadata)) {
    return null;
  }
  // A node that was kept without its holders has sums over different texts.
  if (type === "collective" && !("holders" in metadata)) {
    return "differentTexts";
  }
  return type === "consensus" ? "wholeNode" : null;
}

/** Returns the circles of a kept collective node, unless somebody has changed their form. */
export function keptHolders({ type, metadata: { holders } }: Kept): HolderOfNode[] | null {
  return type === "collective" && Array.isArray(holders) && holders.every(isHolder)
    ? holders
    : null;
}

function isHolder(value: unknown): value is HolderOfNode {
  const { name, label, affirm, dissent } = (value ?? {}) as Record<string, unknown>;
  return (
    typeof name === "string" &&
    typeof label === "string" &&
    typeof affirm === "number" &&
    typeof dissent === "number"
  );
}
