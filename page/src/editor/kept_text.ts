// A text on a phone. Its link may end at any moment, so each edit is stored there first.
//
// The daemon gets whole texts, and merges them like those of a notes folder (docs/reference/merging.md).

import { Awareness } from "y-protocols/awareness";
import { Doc } from "yjs";
import { ask } from "../api/client.ts";
import type { Outbox } from "../api/abilities.ts";
import { afterEvents } from "../api/events.ts";
import { changesNodes } from "../api/use_answer.ts";
import { keepRefused, release } from "../shell/saving.tsx";
import { countEdit } from "../actions/pulses.ts";
import type { LiveText, Opening } from "./live_text.ts";
import { replaceText } from "./replace_text.ts";

const FROM_DAEMON = "daemon";

/** Opens a text as the phone or its daemon has it; throws a `Problem`. */
export async function openKeptText({ space, key, title, signal }: Opening, outbox: Outbox): Promise<LiveText> {
  const fetchText = () => ask("GET /v1/nodes/{key}/body", { space, path: { key }, signal });
  /** What the outbox builds on: the last text that came, or that was put into it. */
  let read = await fetchText();
  let edits = 0;
  let isStoring = false;
  signal.throwIfAborted();
  const doc = new Doc();
  const text = doc.getText("t");
  text.insert(0, read);

  const store = async () => {
    for (let now = text.toString(); now !== read; now = text.toString()) {
      await outbox.change({ space, key, label: title() }, { read, text: now });
      read = now;
      countEdit({ space, key });
    }
    release(text);
  };
  text.observe((_, { origin }) => {
    edits += 1;
    if (origin !== FROM_DAEMON && !isStoring) {
      isStoring = true;
      store()
        .catch((error: Error) => keepRefused(text, { title: title(), text: text.toString() }, error.message))
        .finally(() => (isStoring = false));
    }
  });

  const follow = async () => {
    const before = read === text.toString() ? edits : -1;
    const fresh = await fetchText().catch(() => read);
    if (before === edits && fresh !== read) {
      read = fresh;
      replaceText(text, fresh, FROM_DAEMON);
    }
  };
  const awareness = new Awareness(doc);
  signal.addEventListener("abort", afterEvents(changesNodes(key), follow));
  signal.addEventListener("abort", () => awareness.destroy());
  return { text, awareness };
}
