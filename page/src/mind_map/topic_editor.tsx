// The editor in the panel. It is a module of its own, so that a map opens without it.

import type { VaultNode } from "../api/space.ts";
import type { OpenEditor } from "../editor/editor.ts";
import { Large } from "../editor/files.tsx";
import { Meaning } from "../editor/meaning.tsx";
import { Text } from "../editor/text.tsx";

export interface TopicEditorProps {
  node: VaultNode;
  onEditor: (editor: OpenEditor | null) => void;
}

export function TopicEditor({ node, onEditor }: TopicEditorProps) {
  return (
    <>
      <Text node={node} onEditor={onEditor} />
      <Meaning />
      <Large />
    </>
  );
}
