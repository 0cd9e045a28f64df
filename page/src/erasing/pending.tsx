// Tells of erasures by other devices, as long as this one can bring them back.

import { useState } from "preact/hooks";
import { asksPerson } from "../actions/erasing.ts";
import { type Answer, ask } from "../api/client.ts";
import type { SpaceId } from "../api/space.ts";
import { canEdit } from "../api/spaces.ts";
import { Question } from "../shell/dialogs.tsx";
import { tell } from "../shell/notice.tsx";
import { Button, SharedSign } from "../shell/pieces.tsx";
import { day } from "../texts/texts.ts";
import { words } from "./texts.ts";

export interface PendingProps {
  space: SpaceId;
  value: Answer<"GET /v1/erasures">;
  refresh: () => void;
}

export function Pending({ space, value, refresh }: PendingProps) {
  const [isAsking, setAsking] = useState(false);
  const pending = value.pending.filter(asksPerson);
  const unlisted = value.count - value.pending.length;
  const answer = async (keep: boolean) => {
    await ask("POST /v1/erasures/pending", {
      space,
      body: unlisted > 0 ? { keep } : { keep, keys: pending.map(({ key }) => key) },
    });
    refresh();
  };
  return (
    <section class="card erasing-card" aria-label={words.pendingName}>
      <p>
        {words.pending(pending.length + unlisted)}
        <SharedSign node={{ space }} />
      </p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, also by keyboard */}
      <ul class="erasing-list" tabIndex={0}>
        {pending.map(({ key, kind, device, due, waits_for: waitsFor }) => {
          const when = waitsFor ? words.waitsFor[waitsFor] : due && words.due(day(due));
          return (
            <li key={key}>
              {key}{" "}
              <span class="faint">
                {[kind === "versions" && words.ofVersions, device && words.by(device), when]
                  .filter(Boolean)
                  .join(", ")}
              </span>
            </li>
          );
        })}
        {unlisted > 0 && <li class="faint">{words.more(unlisted)}</li>}
      </ul>
      <div class="dialog-ways" hidden={!canEdit(space)}>
        <Button onClick={() => answer(true).then(() => tell(words.broughtBack))}>
          {words.bringBack}
        </Button>
        <Button onClick={() => setAsking(true)}>{words.eraseNow}</Button>
      </div>
      {isAsking && (
        <Question
          title={words.eraseNowTitle}
          means={[words.eraseNowMeans]}
          action={words.erase}
          onYes={() => answer(false)}
          onClose={() => setAsking(false)}
        />
      )}
    </section>
  );
}
