// Warns while the relay lacks a decision: until then, guests vote as before.

import { useEffect } from "preact/hooks";
import { usePolling } from "../../api/polling.ts";
import type { CircleDocument } from "../../api/schema.ts";
import { useAnswer } from "../../api/use_answer.ts";
import { words } from "./texts.ts";

const POLL_MS = 2000;

export function Pending({ circle, onSent }: { circle: CircleDocument; onSent: () => void }) {
  const answer = useAnswer("GET /v1/circles/{id}", { path: { id: circle.id } });
  const isSent = answer.value?.reader?.has_everything ?? false;
  usePolling(answer.refresh, POLL_MS);
  useEffect(() => {
    if (isSent) {
      onSent();
    }
  }, [isSent]);
  return (
    <p class="error-line" role="alert">
      {words.pending}
    </p>
  );
}
