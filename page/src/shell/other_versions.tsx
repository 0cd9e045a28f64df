// Names the other versions of notes: what two devices wrote apart and could not be merged.

import { useAnswer } from "../api/use_answer.ts";
import { texts } from "../texts/texts.ts";
import { addressTo } from "./route.ts";

const SHOWN = 5;

export function OtherVersions() {
  const { value } = useAnswer("GET /v1/nodes", { query: { type: "other-version", limit: SHOWN } }, ({ type }) =>
    type.startsWith("node."),
  );
  if (!value?.items.length) {
    return null;
  }
  return (
    <section class="card other-versions" aria-label={texts.otherVersions.name}>
      <p>{texts.otherVersions.what}</p>
      <ul>
        {value.items.map(({ key, label }) => (
          <li key={key}>
            <a href={addressTo("thought", key)}>{label || key}</a>
          </li>
        ))}
      </ul>
    </section>
  );
}
