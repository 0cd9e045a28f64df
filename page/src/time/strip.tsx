// The strip below the land: how much was alive on each day, and a handle to go there.

import type { SpaceId } from "../api/space.ts";
import { useAnswer } from "../api/use_answer.ts";
import { Button } from "../shell/pieces.tsx";
import { addressIn } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import { DAYS, countsByRegion, firstDay } from "./days.ts";
import { moment } from "./moment.ts";
import { Months, Slider } from "./slider.tsx";

const LEAST = 0.06; // the height of a day without a pulse

export function Strip({ space }: { space: SpaceId }) {
  const first = firstDay(Date.now());
  const query = { since: new Date(first).toISOString() };
  const { value } = useAnswer("GET /v1/activity", { space, query }, ({ type }) => type === "pulse");
  const counts = countsByRegion(value?.items ?? [], first).get(0);
  if (counts === undefined) {
    return null; // a land without a past needs no way there
  }
  const most = Math.max(...counts);
  return (
    <section class="strip" aria-label={texts.time.name}>
      {moment.value === null ? (
        <a class="kind" href={addressIn(space, "time")}>
          {texts.time.weeks}
        </a>
      ) : (
        <Button onClick={() => (moment.value = null)}>{texts.time.backToNow}</Button>
      )}
      <div class="strip-days">
        <svg viewBox={`0 0 ${DAYS} 1`} preserveAspectRatio="none" aria-hidden="true">
          {counts.map((count, day) => {
            const height = Math.max(Math.sqrt(count / most), LEAST);
            return <rect key={day} x={day + 0.18} y={1 - height} width="0.64" height={height} style={{ "--light": height }} />;
          })}
        </svg>
        <Slider first={first} />
        <Months first={first} />
      </div>
    </section>
  );
}
