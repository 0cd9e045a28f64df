// The notes that have a tag, and its nested tags.

import { askToPost } from "../actions/asking.ts";
import { Button } from "../shell/pieces.tsx";
import type { ScreenProps } from "../shell/route.ts";
import { Sheet } from "../shell/sheet.tsx";
import { Level, useBranches } from "./branches.tsx";
import { arrange, words } from "./texts.ts";

/** Its name is the tag, without `#`. */
export function Tagged({ names: [tag = ""] }: ScreenProps) {
  const branches = useBranches("tag", `tag:${tag}`, null);
  const tools = (
    <Button kind="text" onClick={() => askToPost({ notes: { tag } })}>
      {arrange.post}
    </Button>
  );
  return (
    <Sheet kind={words.tagged} title={`#${tag}`} tools={tools}>
      <div class="tree-tagged">
        <Level tree="tag" way={`tagged\n${tag}`} branches={branches} />
      </div>
    </Sheet>
  );
}
