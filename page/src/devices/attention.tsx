// The daemon's list of what needs attention, over all spaces.

import { useId } from "preact/hooks";
import type { AttentionDocument } from "../api/schema.ts";
import { spaceId } from "../api/space.ts";
import type { Section } from "../settings/sections.ts";
import { settingsAddress } from "../shell/route.ts";
import { stopsSync } from "../shell/sync_status.ts";
import { words } from "../spaces/texts.ts";
import { sentencesOf } from "../texts/messages.ts";
import { Remedies } from "./remedies.tsx";

const SECTIONS: Partial<Record<AttentionDocument["kind"], Section>> = {
  notes_folder: "folders",
  backup: "backup",
  recovery_phrase: "backup",
  relay: "advanced",
  shared_folder: "advanced",
};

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
  const section = kind === "space" && space ? "sharing" : (SECTIONS[kind] ?? "devices");
  const title = [name, subject].filter(Boolean).join(" · ");
  return (
    <p>
      <span class={stopsSync(entry) ? "device-behind" : "soft"}>
        {words.attention.levels[level]}
      </span>
      <span>
        {title && <strong dir="auto">{title}: </strong>}
        {sentencesOf(entry, "cause", "fix")}{" "}
        {!(space === spaceId && section === "devices") && (
          <a href={settingsAddress(section === "sharing" ? null : space, section)}>
            {words.attention.open}
          </a>
        )}{" "}
        <Remedies entry={entry} />
      </span>
    </p>
  );
}
