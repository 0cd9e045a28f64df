// Twelve weeks: what somebody came back to, and what rises and falls.

import type { SpaceId } from "../api/space.ts";
import { useAnswer } from "../api/use_answer.ts";
import { RecentTabs } from "../shell/tabs.tsx";
import { ErrorLine, FromScript, Headline } from "../shell/pieces.tsx";
import { type ScreenProps, addressIn } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import { ActiveThen } from "./active_then.tsx";
import { countsByRegion, firstDay } from "./days.ts";
import { moment } from "./moment.ts";
import { Patterns } from "./patterns.tsx";
import { type Region, Ridges } from "./ridges.tsx";

const WEEK = 7;

export function Time({ space }: ScreenProps) {
  return (
    <div class="home-screen">
      <Headline>{texts.home.recent}</Headline>
      <RecentTabs space={space} current="timeline" />
      <Timeline space={space} />
    </div>
  );
}

function Timeline({ space }: { space: SpaceId }) {
  const first = firstDay(Date.now());
  const query = { by: "region", since: new Date(first).toISOString() } as const;
  const activity = useAnswer("GET /v1/activity", { space, query }, ({ type }) => type === "pulse" || type === "land.changed");
  const names = useAnswer("GET /v1/land/names", { space }, ({ type }) => type === "land.changed");
  if (activity.value === null || names.value === null) {
    return <ErrorLine problem={activity.problem ?? names.problem} />;
  }
  const known = new Map(names.value.items.map(({ id, name }) => [id, name]));
  const other = known.size === 0 ? texts.time.everything : texts.time.elsewhere;
  const regions = [...countsByRegion(activity.value.items, first)].map(([id, counts]) => ({
    id,
    name: known.get(id) ?? other,
    counts,
  }));
  return (
    <div class="time">
      <News regions={regions.filter(({ id }) => known.has(id))} hasPulses={regions.length > 0} />
      {regions.length > 0 && (
        <section>
          <Ridges regions={regions} first={first} />
          {moment.value !== null && (
            <a class="time-land" href={addressIn(space, "graph")}>
              {texts.time.seeLand}
            </a>
          )}
        </section>
      )}
      {moment.value !== null && <ActiveThen space={space} at={new Date(moment.value).toISOString()} />}
      <Patterns space={space} hasPulses={regions.length > 0} />
      <FromScript space={space}>{"fractality pulse KEY\nfractality log"}</FromScript>
    </div>
  );
}

/** Says where somebody was most this week. */
function News({ regions, hasPulses }: { regions: readonly Region[]; hasPulses: boolean }) {
  const lately = ({ counts }: Region) => counts.slice(-WEEK).reduce((total, count) => total + count, 0);
  const [most, next] = regions.filter(lately).sort((one, other) => lately(other) - lately(one));
  if (most === undefined) {
    const { title, more } = hasPulses ? texts.time.weeksOfAll : texts.time.noWeeks;
    return <Headline as="h2" more={more}>{title}</Headline>;
  }
  const { cameBack, alsoTo } = texts.time;
  return <Headline as="h2" more={next ? alsoTo(next.name) : ""}>{cameBack(most.name, next !== undefined)}</Headline>;
}
