// Shows the two versions of a note that exists twice, and settles which to keep.

import { ask } from "../api/client.ts";
import { usePolling } from "../api/polling.ts";
import type { DuplicateChoice } from "../api/schema.ts";
import { canEdit } from "../api/spaces.ts";
import { useVault } from "../api/whole_vault.ts";
import { onDemand } from "../shell/on_demand.tsx";
import { Button, SharedSign } from "../shell/pieces.tsx";
import { addressIn } from "../shell/route.ts";
import { tellUndoable } from "../shell/undo.ts";
import { texts } from "../texts/texts.ts";

const Version = onDemand(async () => (await import("./version.tsx")).Version);

const words = texts.duplicate;
const SIDES = [
  ["first", "second"],
  ["second", "first"],
] as const;
const AGAIN_MS = 10_000;

export function DuplicateCard() {
  const { value, refresh } = useVault(
    "duplicates",
    (signal) => ask("GET /v1/duplicates", { query: { limit: 1 }, signal }),
    ({ type }) => type.startsWith("node."),
  );
  usePolling(refresh, AGAIN_MS); // the record of a move comes without an event
  const pair = value?.items[0];
  if (!value || !pair) {
    return null;
  }
  const settle = async (keep: DuplicateChoice["keep"]) => {
    const { first, second } = pair;
    await ask("POST /v1/duplicates", {
      body: {
        first: { space: first.space, key: first.key },
        second: { space: second.space, key: second.key },
        keep,
      },
    });
    refresh();
    if (keep !== "both") {
      const { space, path } = keep === "first" ? second : first;
      await tellUndoable(space, words.trashed(path), refresh);
    }
  };
  return (
    <section class="card conflicts-card conflict" aria-label={words.title(value.total)}>
      <p>
        <strong>{words.title(value.total)}.</strong> {words.what}
      </p>
      {SIDES.map(([side, otherSide]) => {
        const [note, other] = [pair[side], pair[otherSide]];
        return (
          <div class="conflict-side" key={side}>
            <figure>
              <figcaption>
                <a href={addressIn(note.space, "thought", note.key)}>{note.path}</a>
                <SharedSign node={note} />
              </figcaption>
              {note.text && <Version text={note.text} other={other.text ?? note.text} />}
            </figure>
            {canEdit(other.space) && <Button onClick={() => settle(side)}>{words.only}</Button>}
          </div>
        );
      })}
      <div class="conflict-side">
        <Button onClick={() => settle("both")}>{texts.conflict.both}</Button>
      </div>
    </section>
  );
}
