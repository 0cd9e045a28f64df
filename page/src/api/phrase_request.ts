// Asks the person to write down the recovery phrase. The frame shows the dialog.

import { signal } from "@preact/signals";

/** Set while the dialog is open; `close` takes whether the phrase was confirmed. */
export const phraseRequest = signal<{ close: (isConfirmed: boolean) => void } | null>(null);
/** Whether it was confirmed in this tab. */
export const isPhraseConfirmed = signal(false);

/** Returns whether the person has confirmed it. */
export function askForPhrase(): Promise<boolean> {
  const earlier = phraseRequest.value;
  return new Promise((resolve) => {
    phraseRequest.value = {
      close(isConfirmed) {
        earlier?.close(isConfirmed);
        phraseRequest.value = null;
        isPhraseConfirmed.value = isConfirmed;
        resolve(isConfirmed);
      },
    };
  });
}
