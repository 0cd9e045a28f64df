// The daemon's list of what needs attention, over all spaces: each a sentence and a button.

import { useId } from "preact/hooks";
import { abilities } from "../api/abilities.ts";
import type { AttentionDocument } from "../api/schema.ts";
import { stopsSync } from "../api/sync_status.ts";
import { ResumeAll } from "../notes/paused.tsx";
import { words } from "../shell/space_names.ts";
import { sentencesOf } from "../texts/messages.ts";
import { texts } from "../texts/texts.ts";
import { Remedies } from "./remedies.tsx";

export function Attention({ entries }: { entries: readonly AttentionDocument[] }) {
  const id = useId();
  if (entries.length === 0) {
    return <p class="attention soft">{words.attention.none}</p>;
  }
  return (
    <section class="attention" aria-labelledby={id}>
      <h2 id={id} class="kind">
        {words.attention.title}
      </h2>
      {entries.some((each) => each.after_restore) && (
        <div>
          <span class="device-behind">{words.attention.levels.question}</span>
          <div>
            {texts.paused.all} {abilities.canAdminister && <ResumeAll />}
          </div>
        </div>
      )}
      {entries
        .filter((each) => !each.after_restore)
        .map((entry) => (
          <Line key={keyOf(entry)} entry={entry} />
        ))}
    </section>
  );
}

/** The cause of a connection changes every few seconds, which must not close its dialog. */
function keyOf({ space, kind, subject, messages }: AttentionDocument): string {
  return [
    space,
    kind,
    subject,
    kind === "device" || kind === "relay" || messages?.cause?.code,
  ].join();
}

function Line({ entry }: { entry: AttentionDocument }) {
  const { space_name: name, level, subject } = entry;
  const title = [name, subject].filter(Boolean).join(" · ");
  return (
    <div>
      <span class={stopsSync(entry) ? "device-behind" : "soft"}>
        {words.attention.levels[level]}
      </span>
      <div>
        {title && <strong dir="auto">{title}: </strong>}
        {sentencesOf(entry, "cause")} {abilities.canAdminister && <Remedies entry={entry} />}
      </div>
    </div>
  );
}
