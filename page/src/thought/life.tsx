// How alive a thought is now, and how often somebody came back to it.

import { useEffect, useRef } from "preact/hooks";
import type { DaemonEvent } from "../api/event_stream.ts";
import type { VaultNode, NodeRef } from "../api/space.ts";
import { useAnswer } from "../api/use_answer.ts";
import { opened } from "../shell/beside.ts";
import { Ember } from "../shell/ember.tsx";
import { Button } from "../shell/pieces.tsx";
import { canEdit } from "../api/spaces.ts";
import { figure, texts } from "../texts/texts.ts";
import { pulse } from "../actions/pulses.ts";
import { beginOfWeeks, pulsesByWeek } from "./weeks.ts";

const STEP = 11; // from bar to bar, in pixels
const HEIGHT = 24;

export function Life({ node }: { node: VaultNode }) {
  const { space, energy } = node;
  return (
    <section aria-label={texts.panel.energy}>
      <div class="thought-life">
        <Ember atp={energy.atp} />
        <span class="life-energy">{texts.thought.energy(figure(energy.atp))}</span>
        <Weeks of={node} />
        {canEdit(space) && <Button onClick={() => pulse(node)}>{texts.thought.pulse}</Button>}
      </div>
      <p class="life-hint">{texts.thought.whatIsEnergy}</p>
    </section>
  );
}

/** Lets the tab, the tree and the palette know what is open. */
export function useOpened(node: VaultNode | null): void {
  const own = useRef(node);
  const leave = () => void (opened.peek() === own.current && (opened.value = null)); // the other pane may have taken over
  useEffect(() => {
    node === null ? leave() : (opened.value = node);
    own.current = node;
  }, [node]);
  useEffect(() => leave, []);
}

/** A bar for each week; a dot for a week without a pulse. */
function Weeks({ of: { space, key } }: { of: NodeRef }) {
  const now = Date.now();
  const query = { bucket: "day", since: beginOfWeeks(now) } as const;
  const isPulse = (event: DaemonEvent) => event.type === "pulse" && event.key === key;
  const { value: history } = useAnswer("GET /v1/nodes/{key}/stream", { space, path: { key }, query }, isPulse);
  if (history === null) {
    return null;
  }
  const counts = pulsesByWeek(history.points, now);
  const most = Math.max(4, ...counts);
  const meaning = texts.thought.weeks(counts.reduce((sum, each) => sum + each, 0));
  return (
    <svg class="thought-weeks" viewBox={`0 0 ${counts.length * STEP} ${HEIGHT}`} role="img" aria-label={meaning}>
      <title>{meaning}</title>
      {counts.map((count, week) => {
        const x = week * STEP + STEP / 2;
        return <path key={week} class={count ? "" : "is-quiet"} d={`M${x} ${HEIGHT - 3}v${-(count / most) * (HEIGHT - 6)}`} />;
      })}
    </svg>
  );
}
