// Shows how far search by meaning is with a long backlog of texts.

import { useAnswer } from "../api/use_answer.ts";
import { texts } from "../texts/texts.ts";

/** A shorter queue is done before anybody has read the card. */
const MIN_QUEUED = 50;

export function EmbeddingProgress() {
  const embeddings = useAnswer(
    "GET /v1/status",
    { space: null },
    ({ type }) => type === "embedding.progress",
  ).value?.embeddings;
  if (embeddings?.progress == null || embeddings.queued < MIN_QUEUED || embeddings.cause !== null) {
    return null;
  }
  const { progress, seconds_left: seconds, waits_for: waitsFor } = embeddings;
  return (
    <section class="model-offer card" aria-label={texts.model.name}>
      <label>
        {texts.model.embedded(Math.min(99, Math.floor(100 * progress)))}
        {seconds != null && ` ${texts.model.minutesLeft(Math.ceil(seconds / 60))}`}
        {waitsFor === "power" && ` ${texts.model.onBattery}`}
        {waitsFor === "device" && ` ${texts.model.byOtherDevice}`}
        <progress value={progress} />
      </label>
    </section>
  );
}
