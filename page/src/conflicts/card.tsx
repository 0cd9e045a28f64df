// Names the notes that have conflicts.

import { ask } from "../api/client.ts";
import { referenceTo } from "../api/space.ts";
import { inVault, useVault } from "../api/whole_vault.ts";
import { SharedSign } from "../shell/pieces.tsx";
import { addressIn } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";

const SHOWN = 5;

export function ConflictsCard() {
  const read = (signal: AbortSignal) =>
    inVault(async (space) => {
      const { items, next } = await ask("GET /v1/conflicts", {
        space,
        query: { limit: 20 },
        signal,
      });
      return items.map((each) => ({ ...each, space, next }));
    });
  const { value } = useVault("conflicts", read, ({ type }) => type.startsWith("node."));
  const notes = [...new Map(value?.map((each) => [referenceTo(each), each]))];
  if (notes.length === 0) {
    return null;
  }
  return (
    <section class="card conflicts-card" aria-label={texts.conflicts.name}>
      <p>{texts.conflicts.what}</p>
      <ul>
        {notes.slice(0, SHOWN).map(([reference, { space, key, path, label }]) => (
          <li key={reference}>
            <a href={addressIn(space, "thought", key)}>{(path ?? label) || key}</a>
            <SharedSign node={{ space }} />
          </li>
        ))}
        {(notes.length > SHOWN || value?.some(({ next }) => next)) && (
          <li>{texts.conflicts.more}</li>
        )}
      </ul>
    </section>
  );
}
