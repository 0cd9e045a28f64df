// Covers an app that was open when its daemon started locked. Unsaved text stays behind it.

import { useLayoutEffect, useRef } from "preact/hooks";
import { ask } from "../api/client.ts";
import { setup } from "../api/setup.ts";
import { texts } from "../texts/texts.ts";
import { Unlock } from "./unlock.tsx";

export function Locked() {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    dialog.current?.showModal();
    ask("GET /v1/setup", { query: {} }).then(
      (answer) => (setup.value = answer),
      () => undefined, // the frame shows why
    );
  }, []);
  return (
    <dialog
      ref={dialog}
      class="locked"
      aria-label={texts.lifecycle.locked}
      onClose={({ currentTarget }) => currentTarget.showModal()}
    >
      {setup.value?.state === "locked" && <Unlock />}
    </dialog>
  );
}
