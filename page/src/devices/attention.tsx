// The daemon's list of what needs attention, over all spaces.

import { useId } from "preact/hooks";
import type { AttentionDocument } from "../api/schema.ts";
import { pageOf, spaceId } from "../api/space.ts";
import { addressTo } from "../shell/route.ts";
import { stopsSync } from "../shell/sync_status.ts";
import { words } from "../spaces/texts.ts";
import { sentencesOf } from "../texts/messages.ts";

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
      {entries.map((entry) => (
        <Line key={`${entry.space} ${entry.subject} ${entry.cause}`} entry={entry} />
      ))}
    </section>
  );
}

function Line({ entry }: { entry: AttentionDocument }) {
  const { space, space_name: name, level, kind, subject } = entry;
  const screen =
    kind === "notes_folder" ? "notes" : kind === "space" && space ? "spaces" : "devices";
  const isHere = space === spaceId || screen === "spaces";
  const title = [name, subject].filter(Boolean).join(" · ");
  return (
    <p>
      <span class={stopsSync(entry) ? "device-behind" : "soft"}>
        {words.attention.levels[level]}
      </span>
      <span>
        {title && <strong dir="auto">{title}: </strong>}
        {sentencesOf(entry, "cause", "fix")}{" "}
        {!(isHere && screen === "devices") && (
          <a href={(isHere ? "" : pageOf(space)) + addressTo(screen)}>{words.attention.open}</a>
        )}
      </span>
    </p>
  );
}
