// The tabs of the recent notes. Each is a screen, so that the start loads only the first.

import { Parts } from "../shell/parts.tsx";
import { addressTo } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";

export function RecentTabs({ current }: { current: "latest" | "time" | "now" | "timeline" }) {
  const { time, now } = texts.alive.kinds;
  const parts = [
    { title: texts.home.latest, href: addressTo("home"), isOpen: current === "latest" },
    { title: time.name, href: addressTo("alive", "time"), isOpen: current === "time" },
    { title: now.name, href: addressTo("alive", "now"), isOpen: current === "now" },
    { title: texts.time.name, href: addressTo("time"), isOpen: current === "timeline" },
  ];
  return <Parts name={texts.alive.lists} parts={parts} />;
}
