// Names the notes that have conflicts.

import { useAnswer } from "../api/use_answer.ts";
import { addressTo } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";

const SHOWN = 5;

export function ConflictsCard() {
  const { value } = useAnswer("GET /v1/conflicts", { query: { limit: 20 } }, ({ type }) =>
    type.startsWith("node."),
  );
  const notes = [...new Map(value?.items.map(({ key, label, path }) => [key, path ?? label]))];
  if (notes.length === 0) {
    return null;
  }
  return (
    <section class="card conflicts-card" aria-label={texts.conflicts.name}>
      <p>{texts.conflicts.what}</p>
      <ul>
        {notes.slice(0, SHOWN).map(([key, name]) => (
          <li key={key}>
            <a href={addressTo("thought", key)}>{name || key}</a>
          </li>
        ))}
        {(notes.length > SHOWN || value?.next) && <li>{texts.conflicts.more}</li>}
      </ul>
    </section>
  );
}
