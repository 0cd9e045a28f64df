// What the land follows: the thoughts, the moment that somebody looks at, the window.

import { abilities } from "../api/abilities.ts";
import { isReachable, ask, send } from "../api/client.ts";
import { afterEvents } from "../api/events.ts";
import { busyUntil } from "../api/idle.ts";
import type { SpaceId } from "../api/space.ts";
import { changesNodes, ofSpace } from "../api/use_answer.ts";
import { isDark } from "../shell/theme.ts";
import { moment } from "../time/moment.ts";
import type { Scene } from "./scene.ts";

/** Events after which thoughts stand elsewhere. */
export const PLACES = /^(?:land\.changed|embedding\.progress)$/;

const FADE_MS = 10 * 60 * 1000; // in this time the light of all becomes visibly less

/** Loads all thoughts into a scene, now and after changes. Returns how to end this. */
export function followThoughts(space: SpaceId, scene: Pick<Scene, "load" | "link">): () => void {
  let tag: string | null = null;
  const load = async () => {
    const askNames = () => ask("GET /v1/land/names", { space });
    // The first picture does not wait for one request after the other.
    const [response, names] = await Promise.all([send("GET /v1/land", { space }), tag === null ? askNames() : null]);
    const newest = response.headers.get("ETag");
    if (tag !== null && newest === tag) {
      await response.body?.cancel(); // else the browser keeps one of its few connections for it
    } else {
      const [bytes, { types }] = await Promise.all([busyUntil(response.arrayBuffer()), names ?? askNames()]);
      await scene.load(bytes, types);
      tag = newest;
      // They come after the first picture.
      const links = await busyUntil((await send("GET /v1/land/links", { space })).arrayBuffer());
      await scene.link(links);
    }
  };
  const tryToLoad = () => void load().catch(() => undefined); // the land stays; `NoticeLine` tells why
  const changes = changesNodes();
  const stopEvents = afterEvents(ofSpace(space, (event) => changes(event) || event.type.startsWith("edge.") || PLACES.test(event.type)), tryToLoad);
  const stopReaching = isReachable.subscribe((canReach) => (canReach || abilities.canWorkOffline) && tryToLoad());
  const timer = setInterval(tryToLoad, FADE_MS);
  return () => {
    stopEvents();
    stopReaching();
    clearInterval(timer);
  };
}

/** Lights the land as it was at the moment that somebody has chosen. */
export function followMoment(space: SpaceId, scene: Scene): () => void {
  return moment.subscribe(async (at) => {
    const query = { at: new Date(at ?? 0).toISOString() };
    const then = at === null ? null : await ask("GET /v1/energy", { space, query }).catch(() => null);
    if (moment.value === at) {
      await scene.light(then && then.items);
    }
  });
}

/** Paints anew when the window or the colours change. */
export function followLooks(element: HTMLElement, scene: Scene): () => void {
  const observer = new ResizeObserver(() => scene.fit());
  observer.observe(element);
  const stopColours = isDark.subscribe(() => scene.paint());
  return () => {
    observer.disconnect();
    stopColours();
  };
}
