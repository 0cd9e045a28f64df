// The top bar: the name, the one field, the circle, and on how many devices all is safe.

import { abilities } from "../api/abilities.ts";
import { isReachable } from "../api/client.ts";
import type { Status } from "../api/schema.ts";
import { spaceId } from "../api/space.ts";
import { canEdit } from "../spaces/current.ts";
import { texts } from "../texts/texts.ts";
import { hasTree } from "./beside.ts";
import { toggleTree } from "./keys.ts";
import { addressTo } from "./route.ts";
import { stopsSync, useAttention, useSyncStatus } from "./sync_status.ts";
import { hasUnsaved } from "./unsaved.ts";

export function TopBar() {
  const { value: status } = useSyncStatus(({ type }) => /^(?:circle|consensus)\./.test(type));
  const circle = status?.circles.find(({ state }) => state === "active");
  const unsure = abilities.outbox?.isOnlyHere() ? abilities.outbox.onlyHereText : isReachable.value ? null : texts.shell.noAnswer;
  const trouble = useAttention()?.some(stopsSync) ? texts.shell.attention : null;
  const doubt = hasUnsaved.value ? texts.shell.notSaved : (unsure ?? trouble);
  return (
    <header class="top-bar">
      <div class="top-begin">
        <a class="home" href={addressTo("land")} aria-label={`Fractality, ${texts.shell.land}`}>
          <svg viewBox="0 0 20 20" aria-hidden="true">
            <circle class="ring-far" cx="10" cy="10" r="9" />
            <circle class="ring" cx="10" cy="10" r="6" />
            <circle class="core" cx="10" cy="10" r="2.8" />
          </svg>
          <span>Fractality</span>
        </a>
        <button type="button" class="tree-switch" aria-expanded={hasTree.value} onClick={toggleTree}>
          <svg viewBox="0 0 20 20" aria-hidden="true">
            <path d="M3 4h14v12H3zM8 4v12" />
          </svg>
          <span>{texts.shell.tree}</span>
        </button>
      </div>
      <a class="say-field" href={addressTo("say")}>
        <span>{canEdit.value ? texts.say.name : texts.say.onlyFind}</span>
        <kbd aria-hidden="true">/</kbd>
      </a>
      {status && (
        <nav class="facts" aria-label={texts.shell.standing}>
          <a class="fact fact-others" href={addressTo(spaceId === null ? "circles" : "spaces", ...(circle ? [circle.id] : []))}>
            <span dir="auto">
              {circle ? texts.shell.people(circle.name, circle.counts.members) : spaceId === null ? texts.circles.name : texts.shell.spaces}
            </span>
          </a>
          <a class={`fact ${doubt ? "fact-trouble" : ""}`} href={addressTo("devices")}>
            <span>{doubt ?? safety(status)}</span>
          </a>
        </nav>
      )}
    </header>
  );
}

/** Returns on how many devices everything is that this device holds. A relay is none: it only says that it has it. */
export function safety({ spaces }: Status): string {
  const all = spaces[0]?.devices ?? [];
  const others = all.filter((each) => each.role !== "relay");
  const count = others.length + 1;
  const safe = others.filter((each) => each.safe).length + 1;
  if (safe === 1 && all.some((each) => each.safe)) {
    return texts.shell.hereAndRelay;
  }
  if (count === 1) {
    return texts.shell.onlyHere;
  }
  return safe === count ? texts.shell.safeOn(count) : texts.shell.safeOnSome(safe, count);
}
