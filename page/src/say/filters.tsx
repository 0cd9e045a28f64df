// Narrows the hits by tag, folder and time.

import { useRef } from "preact/hooks";
import { readVaultNodes, useVault } from "../api/whole_vault.ts";
import { folderOf, type VaultHit } from "./hit_list.tsx";
import type { Filters } from "./hits.ts";
import { finding } from "./texts.ts";

const MOST_TAGS = 1000;

interface FilterFieldsProps {
  filters: Filters;
  /** Their folders are offered. */
  hits: readonly VaultHit[];
  onChange: (filters: Filters) => void;
}

export function FilterFields({ filters, hits, onChange }: FilterFieldsProps) {
  const tags = useVault("tags", (signal) => readVaultNodes({ type: "tag", limit: MOST_TAGS }, signal)).value ?? [];
  const folders = useRef(new Set<string>()).current; // they stay while half a name finds nothing
  for (const parts of hits.map((hit) => folderOf(hit).split("/"))) {
    parts.forEach((_, at) => folders.add(parts.slice(0, at + 1).join("/")));
  }
  const field = (name: "tag" | "folder", offered: string[]) => (
    <label class="small-field">
      {finding[name]}
      <input
        type="text"
        dir="auto"
        autocomplete="off"
        list={`say-${name}s`}
        value={filters[name]}
        onInput={({ currentTarget }) => onChange({ ...filters, [name]: currentTarget.value })}
      />
      <datalist id={`say-${name}s`}>
        {[...new Set(offered)].filter(Boolean).map((each) => (
          <option key={each} value={each} />
        ))}
      </datalist>
    </label>
  );
  return (
    <div class="say-filters">
      {field("tag", tags.map(({ label }) => label.replace(/^#/, "")))}
      {field("folder", [...folders].sort())}
      <label class="small-field">
        {finding.changed}
        <select value={filters.days} onChange={({ currentTarget }) => onChange({ ...filters, days: currentTarget.value })}>
          {Object.entries(finding.times)
            .sort(([one], [other]) => Number(one) - Number(other))
            .map(([days, name]) => (
              <option key={days} value={days}>
                {name}
              </option>
            ))}
        </select>
      </label>
    </div>
  );
}
