// Takes files and folders that somebody drops on the page. An open thought takes them itself.

import { holdSpace, spaceId } from "../api/space.ts";
import { loadPart } from "../shell/loading.ts";
import { tell, tellNotLoaded } from "../shell/notice.tsx";
import { isSwitching } from "../shell/panes.ts";
import { goToAddress, place, settingsAddress } from "../shell/route.ts";
import { canEdit } from "../spaces/current.ts";
import { isInSharedFolder } from "../spaces/new_notes.ts";
import { texts } from "../texts/texts.ts";

/** Begins to listen; returns how to end this. */
export function followDrops(): () => void {
  const ending = new AbortController();
  const isImport = (event: DragEvent) => place.value[0] !== "thought" && event.dataTransfer?.types.includes("Files");
  addEventListener("dragover", (event) => isImport(event) && event.preventDefault(), ending);
  addEventListener(
    "drop",
    (event) => {
      if (isImport(event)) {
        event.preventDefault();
        if (!canEdit.value || isSwitching.value) {
          return;
        }
        if (isInSharedFolder.value && place.value.join("/") !== "space-settings/import") {
          goToAddress(settingsAddress(spaceId, "import"));
          tell(texts.arrange.notImported);
          return;
        }
        // A browser tells what was dropped only during the event.
        const items = [...(event.dataTransfer?.items ?? [])];
        const dropped = items.flatMap((item) => item.webkitGetAsEntry() ?? item.getAsFile() ?? []);
        goToAddress(settingsAddress(spaceId, "import"));
        loadPart(() => import("./importing.ts")).then(({ importDropped }) => holdSpace(importDropped(dropped)), tellNotLoaded);
      }
    },
    ending,
  );
  return () => ending.abort();
}
