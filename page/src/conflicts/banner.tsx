// Shows the conflicts of a note above its text, one at a time, and settles them.

import { ask } from "../api/client.ts";
import type { ConflictDocument } from "../api/schema.ts";
import { useAnswer } from "../api/use_answer.ts";
import { Button } from "../shell/pieces.tsx";
import { addressTo } from "../shell/route.ts";
import { canEdit } from "../spaces/current.ts";
import { laterTexts } from "../texts/texts.ts";

const words = laterTexts().conflict;
const SIDES = ["first", "second"] as const;

export function ConflictBanner({ of }: { of: string }) {
  const { value, refresh } = useAnswer(
    "GET /v1/conflicts",
    { query: { key: of, limit: 1000 } },
    ({ type, key }) =>
      type.startsWith("node.") && (key === of || Boolean(key?.includes(" (other version "))),
  );
  const conflict = value?.items[0];
  if (!value || !conflict) {
    return null;
  }
  const { key, id, kind, line, original } = conflict;
  const settle = async (keep: "first" | "second" | "both") => {
    await ask("POST /v1/nodes/{key}/conflicts/{id}", { path: { key, id }, body: { keep } });
    if (kind === "copy" && keep !== "both" && key === of && original !== null) {
      location.replace(addressTo("thought", original)); // the copy is in the trash now
    }
    refresh();
  };
  return (
    <section class="conflict" aria-label={words.title(value.items.length)}>
      <p>
        <strong>{words.title(value.items.length)}.</strong> {words[kind].what}{" "}
        {line !== null && words.line(line)}
      </p>
      {SIDES.map((side) => (
        <div class="conflict-side" key={side}>
          <Side conflict={conflict} side={side} />
          {canEdit.value && <Button onClick={() => settle(side)}>{words[kind][side]}</Button>}
        </div>
      ))}
      {canEdit.value && hasBoth(conflict) && (
        <div class="conflict-side">
          <Button onClick={() => settle("both")}>{words.both}</Button>
        </div>
      )}
    </section>
  );
}

/** Whether keeping the note as it is differs from keeping one side. */
function hasBoth({ text, first, second }: ConflictDocument): boolean {
  return text === null || (text !== first && text !== second);
}

function Side({ conflict, side }: { conflict: ConflictDocument; side: "first" | "second" }) {
  const text = conflict[side];
  const node = side === "first" ? conflict.original : conflict.key;
  if (text?.trim()) {
    return (
      // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, also by keyboard
      <blockquote dir="auto" tabIndex={0}>
        {text.replace(/^\n+/, "").trimEnd()}
      </blockquote>
    );
  }
  return (
    <blockquote>
      {text === null && node !== null ? (
        <a href={addressTo("thought", node)}>{node}</a>
      ) : (
        <em>{words.nothing}</em>
      )}
    </blockquote>
  );
}
