// Texts that wait for a button, such as a reply. They outlast a look at another screen.
//
// Only in memory: what a browser stores is not encrypted. So the tab asks before it closes.

import { signal } from "@preact/signals";

const drafts = signal<Record<string, string | null>>({});

/** Returns the draft of that name and its setter. Null is no draft. */
export function useDraft(name: string): [string | null, (text: string | null) => void] {
  const set = (text: string | null) => {
    drafts.value = { ...drafts.value, [name]: text };
  };
  return [drafts.value[name] ?? null, set];
}

addEventListener("beforeunload", (event) => {
  if (Object.values(drafts.value).some((each) => each?.trim())) {
    event.preventDefault();
  }
});
