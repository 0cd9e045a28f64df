// The tabs of the recent notes. Each is a screen, so that the start loads only the first.

import type { SpaceId } from "../api/space.ts";
import { texts } from "../texts/texts.ts";
import { SpaceChoice } from "./choice.tsx";
import { Parts } from "./parts.tsx";
import { addressIn, goIn, place } from "./route.ts";

export function RecentTabs({
  space,
  current,
}: {
  space: SpaceId;
  current: "latest" | "time" | "now" | "timeline";
}) {
  const { time, now } = texts.alive.kinds;
  const parts = [
    { title: texts.home.latest, href: addressIn(space, "home"), isOpen: current === "latest" },
    { title: time.name, href: addressIn(space, "alive", "time"), isOpen: current === "time" },
    { title: now.name, href: addressIn(space, "alive", "now"), isOpen: current === "now" },
    { title: texts.time.name, href: addressIn(space, "time"), isOpen: current === "timeline" },
  ];
  return (
    <div class="home-tabs">
      <Parts name={texts.alive.lists} parts={parts} />
      <SpaceChoice
        chosen={space}
        offersAll={current !== "timeline"}
        onChoose={(chosen) => goIn(chosen, ...place.value)}
      />
    </div>
  );
}
