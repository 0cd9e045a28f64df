// Takes files and folders that somebody drops on the page. An open thought takes them itself.

import { loadPart } from "../shell/loading.ts";
import { tellNotLoaded, attempt } from "../shell/notice.tsx";
import { place, settingsOf, go } from "../shell/route.ts";
import { canEdit, vaultSpaces } from "../api/spaces.ts";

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
        // Only the import on the card of a shared space is that space's.
        const space = vaultSpaces.value.find((each) => settingsOf(each, "import").join() === place.value.join() && canEdit(each)) ?? null;
        // A browser tells what was dropped only during the event.
        const items = [...(event.dataTransfer?.items ?? [])];
        const dropped = items.flatMap((item) => item.webkitGetAsEntry() ?? item.getAsFile() ?? []);
        go(...settingsOf(space, "import"));
        loadPart(() => import("./importing.ts")).then(({ importDropped }) => attempt(() => importDropped(space, dropped)), tellNotLoaded);
      }
    },
    ending,
  );
  return () => ending.abort();
}
