// Notes of Dendron have the words of a link first: `[[words|note]]`.

import type { NodeDocument } from "../api/schema.ts";

/** Whether a note has the properties that Dendron gives each one. The daemon has the same rule. */
export function isDendron({ metadata }: Pick<NodeDocument, "metadata">): boolean {
  return (
    "id" in metadata && Number.isInteger(metadata.created) && Number.isInteger(metadata.updated)
  );
}
