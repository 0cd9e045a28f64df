// The changes that the daemon has skipped, and what the person can do about them.

import { tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { nameOf } from "../shell/reading.ts";
import { openNote } from "../shell/route.ts";
import { Part } from "../shell/settings_parts.tsx";
import { texts } from "../texts/texts.ts";
import { storedName } from "./in_space.ts";
import { allSkipped, capture, remove, spaceOf } from "./outbox.ts";
import type { Entry } from "./storage.ts";
import { typedIn } from "./stored_graph.ts";
import { grouped } from "./stored_tree.ts";
import { words } from "./texts.ts";

export function Skipped() {
  const byNote = grouped(allSkipped.value, (each) => storedName(spaceOf(each), each.key));
  return (
    <Part title={words.skipped} about={words.skippedAbout}>
      {[...byNote].map(([name, entries]) => (
        <SkippedOfNote key={name} entries={entries} />
      ))}
    </Part>
  );
}

function SkippedOfNote({ entries }: { entries: readonly Entry[] }) {
  const [first] = entries as [Entry];
  const typed = entries.flatMap(typedIn);
  const save = async () => {
    await saveTyped(entries);
    await remove(entries);
    tell(words.keptAsOwn);
  };
  return (
    <div>
      <p dir="auto">{[...new Set(entries.map(reasonOf))].join(" ")}</p>
      {typed.length > 0 && (
        <blockquote class="tell-text phone-shared" dir="auto">
          {typed.join("\n")}
        </blockquote>
      )}
      <p class="phone-sizes">
        {typed.length > 0 && (
          <Button kind="main" onClick={save}>
            {words.keepAsOwn}
          </Button>
        )}
        {first.path === undefined && (
          <Button onClick={() => openNote({ space: spaceOf(first), key: first.key })}>
            {words.open}
          </Button>
        )}
        <Button onClick={() => remove(entries)}>
          {typed.length > 0 ? words.discard : texts.common.close}
        </Button>
      </p>
    </div>
  );
}

function reasonOf({ kind, label, path, folder }: Entry): string {
  const isDeletion = kind === "delete" || (path && !folder);
  const other = kind === "move" || path ? words.notMoved : words.notApplied;
  return (isDeletion ? words.notDeleted : other)(nameOf({ label }));
}

/** Makes a personal note of what was typed into each mind map. */
export async function saveTyped(all: readonly Entry[]): Promise<void> {
  for (const entries of grouped(all, ({ key }) => key).values()) {
    const body = entries.flatMap(typedIn).map((each) => `- ${each}\n`);
    await (body.length > 0 &&
      capture(null, { text: entries[0]?.label ?? "", body: body.join("") }));
  }
}
