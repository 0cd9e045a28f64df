// What a person must know of a circle before trusting what it shows.

import type { CircleDocument } from "../api/schema.ts";
import { ModelOffer } from "../shell/model_offer.tsx";
import { messageOf } from "../texts/messages.ts";
import { texts } from "../texts/texts.ts";
import { words } from "./map_texts.ts";
import { moderation } from "../opinions/moderation_texts.ts";
import { words as topicWords } from "./topics/texts.ts";

/** Who can read the circle, whether all have the same, and whether it was checked. */
export function HealthLine({ circle }: { circle: CircleDocument }) {
  const { reader, state, counts, cause, in_step, checks, preset, connecting } = circle;
  const { health } = texts.circles;
  const isAlone = counts.members === 1; // the headline says so
  const needsUpdate = circle.messages?.cause?.code.startsWith("circle_sync.version.");
  const isActive = state === "active";
  return (
    <div class="circle-health">
      {reader && (
        <p class="circle-open">
          {health.open(reader.address)}
          {reader.on_map && ` ${words.onMap}`}
          {circle.has_guests && ` ${moderation.hasGuests}`}
          {reader.cause && ` ${health.readerLacks(messageOf(reader, "cause"))}`}
        </p>
      )}
      {isActive && circle.language_warning && <p role="note">{messageOf(circle, "language_warning")}</p>}
      {isActive && connecting && <p role="status">{topicWords.connecting}</p>}
      {isActive && (!isAlone || needsUpdate) && !connecting && cause && (
        <p>
          {health.notInStep(messageOf(circle, "cause"))} <span class="faint">{messageOf(circle, "fix")}</span>
        </p>
      )}
      {isActive && !isAlone && !connecting && !cause && !in_step && <p>{health.exchanging}</p>}
      {isActive && checks.state === "off" && (
        <>
          <p>
            {health.unchecked} <span class="faint">{messageOf(checks, "cause")}</span>
          </p>
          <ModelOffer name={preset === "strict" || preset === "broad" ? "english" : preset} />
        </>
      )}
      {isActive && checks.state === "checking" && <p>{health.checking(checks.unchecked)}</p>}
      {checks.forged > 0 && <p class="error-line">{health.forged(checks.forged)}</p>}
    </div>
  );
}
