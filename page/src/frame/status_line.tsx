// The foot of the sidebar: reminders, and on how many devices everything is safe.

import { abilities } from "../api/abilities.ts";
import { isLocked, isReachable } from "../api/client.ts";
import { askForPhrase, isPhraseConfirmed } from "../api/phrase_request.ts";
import type { AttentionDocument, Status } from "../api/schema.ts";
import { isSharing } from "../api/spaces.ts";
import { hasUnsyncedFiles } from "../api/standing_files.ts";
import { isOnHomeScreen, stopsSync, useAttention, useSyncStatus } from "../api/sync_status.ts";
import { addressTo, type VaultPlace } from "../shell/route.ts";
import { spaceName } from "../shell/space_names.ts";
import { hasUnsaved } from "../shell/unsaved.ts";
import { texts } from "../texts/texts.ts";

/** Whether the person has yet to choose a backup folder. */
function asksForBackup({ kind, space, subject }: AttentionDocument): boolean {
  return kind === "backup" && space === null && subject === "";
}

export function StatusLine() {
  const status = useSyncStatus(null).value;
  const attention = useAttention() ?? [];
  const doubt = doubtOf(attention);
  const said = doubt ?? (status && safety(status));
  const has = (kind: AttentionDocument["kind"]) => attention.some((each) => each.kind === kind);
  const conflicts = attention.filter(({ kind }) => kind === "conflict");
  const { canAdminister } = abilities;
  return (
    <nav class="facts" aria-label={texts.shell.standing}>
      {canAdminister && has("recovery_phrase") && !isPhraseConfirmed.value && (
        <button
          type="button"
          class="fact fact-reminder"
          title={texts.sidebar.phrase}
          onClick={askForPhrase}
        >
          <span>{texts.sidebar.phrase}</span>
        </button>
      )}
      {canAdminister && !has("recovery_phrase") && attention.some(asksForBackup) && (
        <Reminder text={texts.sidebar.backup} to={["settings", "backup"]} />
      )}
      {conflicts.length > 0 && (
        <Reminder
          text={texts.sidebar.conflicts}
          to={conflicts.some(isOnHomeScreen) ? ["home"] : ["settings", "devices"]}
        />
      )}
      {canAdminister && has("erasure") && <Reminder text={texts.sidebar.erasures} to={["home"]} />}
      {said && (
        <a
          class={doubt ? "fact fact-trouble" : "fact"}
          href={addressTo("settings", "devices")}
          title={said}
        >
          <span>{said}</span>
        </a>
      )}
    </nav>
  );
}

function Reminder({ text, to }: { text: string; to: VaultPlace }) {
  return (
    <a class="fact fact-reminder" href={addressTo(...to)} title={text}>
      <span>{text}</span>
    </a>
  );
}

function doubtOf(attention: readonly AttentionDocument[]): string | null {
  if (hasUnsaved.value) {
    return texts.shell.notSaved;
  }
  if (abilities.outbox?.isOnlyHere()) {
    return abilities.outbox.onlyHereText;
  }
  if (isLocked.value) {
    return texts.lifecycle.locked;
  }
  if (!isReachable.value) {
    return texts.shell.noAnswer;
  }
  return attention.some(stopsSync) ? texts.shell.attention : null;
}

/** Returns on how many devices everything is that this device holds. A relay is none: it only says that it has it. */
export function safety({ spaces, unsynced_spaces: unsynced = [] }: Status): string {
  if (hasUnsyncedFiles(spaces[0])) {
    return texts.shell.filesNotSynced;
  }
  const all = spaces[0]?.devices ?? [];
  const others = all.filter((each) => each.role !== "relay");
  const count = others.length + 1;
  const safe = others.filter((each) => each.safe).length + 1;
  if (unsynced.length > 0 && all.some((each) => each.safe)) {
    return texts.shell.notSynced(unsynced.map(spaceName).join(", "));
  }
  if (safe === 1 && all.some((each) => each.safe)) {
    return texts.shell.hereAndRelay;
  }
  if (count === 1) {
    return isSharing.value ? texts.shell.privateOnlyHere : texts.shell.onlyHere;
  }
  return safe === count ? texts.shell.safeOn(count) : texts.shell.safeOnSome(safe, count);
}
