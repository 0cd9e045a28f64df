// The table of all screens. The name is the first part of the address behind `#/`.

import type { ComponentType } from "preact";
import { Home } from "../home/home.tsx";
import { BY_HASH } from "../shell/address.ts";
import type { ScreenProps } from "../shell/route.ts";

export interface Screen {
  /** `over` places itself in the window; `whole` is a page that scrolls. */
  where: "over" | "whole";
  /** Whether it shows the daemon's messages, which are then loaded first. */
  hasMessages?: boolean;
  /** Loads the code when the screen is opened for the first time. */
  load: () => Promise<ComponentType<ScreenProps>>;
  /** Set if the code is there before the first picture. */
  content?: ComponentType<ScreenProps>;
}

export const SCREENS: Record<string, Screen> = {
  home: { where: "whole", load: async () => Home, content: Home },
  trash: { where: "whole", load: async () => (await import("../lists/trash.tsx")).Trash },
  changes: { where: "whole", load: async () => (await import("../changes/changes.tsx")).Changes },
  settings: { where: "whole", hasMessages: true, load: async () => (await import("../settings/settings.tsx")).Settings },
  alive: { where: "whole", load: async () => (await import("../lists/alive.tsx")).Alive },
  thought: { where: "over", load: async () => (await import("../thought/thought.tsx")).Thought },
  tag: { where: "over", load: async () => (await import("../tree/tagged.tsx")).Tagged },
  [BY_HASH]: { where: "over", load: async () => (await import("../shell/by_hash.tsx")).ByHash },
  circles: { where: "whole", hasMessages: true, load: async () => (await import("../circles/circles.tsx")).Circles },
  post: { where: "whole", load: async () => (await import("../circles/reading/post_page.tsx")).PostPage },
  "mind-map": { where: "whole", load: async () => (await import("../mind_map/mind_map.tsx")).MindMap },
  neighbourhood: { where: "whole", load: async () => (await import("../mind_map/neighbourhood.tsx")).Neighbourhood },
  consensus: { where: "whole", load: async () => (await import("../mind_map/consensus_map.tsx")).ConsensusMap },
  time: { where: "whole", load: async () => (await import("../time/time.tsx")).Time },
};

/** Returns the screen with a name, if there is one. An address can have any name. */
export function screenOf(name: string): Screen | undefined {
  return Object.hasOwn(SCREENS, name) ? SCREENS[name] : undefined;
}
