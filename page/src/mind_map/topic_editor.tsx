// The editor in the panel. It is a module of its own, so that a map opens without it.

import type { NodeDocument } from "../api/schema.ts";
import { Text } from "../editor/text.tsx";
import { Large } from "../thought/files.tsx";
import { Meaning } from "../thought/meaning.tsx";

export function TopicEditor({ node }: { node: NodeDocument }) {
  return (
    <>
      <Text node={node} />
      <Meaning />
      <Large />
    </>
  );
}
