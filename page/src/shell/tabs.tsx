// The main parts: five tabs at the lower edge of a narrow screen.

import { spaceId } from "../api/space.ts";
import { texts } from "../texts/texts.ts";
import { addressTo } from "./route.ts";

const CIRCLES = ["circles", texts.circles.name] as const;
const SPACES = ["spaces", texts.shell.spaces] as const;

const TABS = [
  ["land", texts.shell.land, "M3 14c3-1 3-5 6-5s3-4 6-5M5 17c3-1 4-4 6-4s3-4 6-5"],
  ["alive", texts.shell.alive, "M4 5h2M4 10h2M4 15h2M9 5h8M9 10h6M9 15h4"],
  ["say", texts.shell.sayTab, "M10 3a7 7 0 1 0 .01 0M10 7v6M7 10h6"],
  [...(spaceId === null ? CIRCLES : SPACES), "M8 4a5 5 0 1 0 .01 0M12 6a5 5 0 1 0 .01 0"],
  ["devices", texts.shell.devices, "M3 5h10v7H3zM2 15h8M13 8h4v8h-4z"],
] as const;

/** Screens that are reached from one of the tabs. */
const WITHIN: Record<string, string> = { time: "alive" };

export function Tabs({ current }: { current: string }) {
  return (
    <nav class="tabs" aria-label={texts.shell.main}>
      {TABS.map(([name, label, path]) => (
        <a key={name} href={addressTo(name)} aria-current={name === (WITHIN[current] ?? current) ? "page" : undefined}>
          <svg viewBox="0 0 20 20" aria-hidden="true">
            <path d={path} />
          </svg>
          {label}
        </a>
      ))}
    </nav>
  );
}
