// Asks before an erasure, with a list of what goes. Afterwards it says where copies remain.

import { useState } from "preact/hooks";
import { type Erasing, erasing } from "../actions/erasing.ts";
import { type Answer, ask } from "../api/client.ts";
import type { SpaceId } from "../api/space.ts";
import { erases, useAnswer, useReading } from "../api/use_answer.ts";
import { useWithdrawal } from "../posting/withdrawal.tsx";
import { Dialog } from "../shell/dialogs.tsx";
import { Button, ErrorLine } from "../shell/pieces.tsx";
import { spaceName } from "../shell/space_names.ts";
import { messageOf } from "../texts/messages.ts";
import { texts } from "../texts/texts.ts";
import { words } from "./texts.ts";

type Erased = Answer<"POST /v1/erasures">;

const close = () => (erasing.value = null);

export function Erase() {
  const [erased, setErased] = useState<Erased | null>(null);
  if (erasing.value === null) {
    return null;
  }
  return erased ? (
    <Remains space={erasing.value.space} erased={erased} />
  ) : (
    <Confirm wanted={erasing.value} onErased={setErased} />
  );
}

function Confirm({ wanted, onErased }: { wanted: Erasing; onErased: (erased: Erased) => void }) {
  const { space, what, keys, afterwards } = wanted;
  const body = { keys, versions: what === "versions", trash: what === "trash" };
  const dryRun = (signal: AbortSignal) =>
    ask("POST /v1/erasures", { space, body: { ...body, dry_run: true }, signal });
  const { value, problem, refresh } = useReading(
    JSON.stringify(body),
    dryRun,
    ({ type }) => type === "node.deleted",
  );
  const { offer, withdraw } = useWithdrawal(value?.posts ?? [], what !== "versions");
  const erase = async () => {
    await withdraw();
    onErased(await ask("POST /v1/erasures", { space, body }));
    afterwards?.();
  };
  return (
    <Dialog title={words.titles[what]} onClose={close}>
      <ErrorLine problem={problem} onRetry={refresh} />
      {space && <p class="shared-sign">{spaceName(space)}</p>}
      {value?.count === 0 && <p class="soft">{words.nothing}</p>}
      {value !== null && value.count > 0 && (
        <>
          <p class="soft">{what === "versions" ? words.countVersions : words.count(value.count)}</p>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, also by keyboard */}
          <ul class="erasing-list" tabIndex={0}>
            {value.items.map(({ key, label, path, reason }) => (
              <li key={key} dir="auto">
                {path?.replace(/\.md$/i, "") ?? (label || key)}{" "}
                <span class="faint">{words.reasons[reason]}</span>
              </li>
            ))}
            {value.count > value.items.length && (
              <li class="faint">{words.more(value.count - value.items.length)}</li>
            )}
          </ul>
          {offer}
          <p class="soft">{words.noUndo}</p>
        </>
      )}
      <div class="dialog-ways">
        <Button onClick={close}>{texts.common.cancel}</Button>
        <Button kind="main" disabled={!value?.count} onClick={erase}>
          {words.erase}
        </Button>
      </div>
    </Dialog>
  );
}

/** Relays and folders leave the list while it is shown. */
function Remains({ space, erased }: { space: SpaceId; erased: Erased }) {
  const now = useAnswer(
    "GET /v1/erasures",
    { space },
    (event) => erases(event) || event.type.startsWith("sync."),
  );
  const { remains, is_scrubbed: isScrubbed } = now.value ?? erased;
  return (
    <Dialog title={words.erased} onClose={close}>
      {!isScrubbed && <p class="soft">{words.isScrubbing}</p>}
      {remains.length > 0 && <p class="soft">{words.remains}</p>}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, also by keyboard */}
      <ul class="erasing-list" tabIndex={0}>
        {remains.map((each) => (
          <li key={`${each.code} ${each.name}`}>{messageOf(each, "text")}</li>
        ))}
      </ul>
      <div class="dialog-ways">
        <Button kind="main" onClick={close}>
          {words.close}
        </Button>
      </div>
    </Dialog>
  );
}
