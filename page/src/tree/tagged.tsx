// The notes that have a tag, and its nested tags.

import type { ScreenProps } from "../screens.ts";
import { Sheet } from "../shell/sheet.tsx";
import { Level, useBranches } from "./branches.tsx";
import { words } from "./texts.ts";

/** Its name is the tag, without `#`. */
export function Tagged({ names: [tag = ""] }: ScreenProps) {
  const branches = useBranches("tag", `tag:${tag}`);
  return (
    <Sheet kind={words.tagged} title={`#${tag}`}>
      <div class="tree-tagged">
        <Level tree="tag" way={`tagged\n${tag}`} branches={branches} />
      </div>
    </Sheet>
  );
}
