// Starts the page.

import { followEvents } from "./api/events.ts";
import { openSession } from "./api/session.ts";
import { untilReady } from "./api/setup.ts";
import { loadPart } from "./shell/loading.ts";
import { renderApp } from "./frame/render_app.tsx";
import { followPlaces } from "./shell/route.ts";
import { followTheme } from "./shell/theme.ts";
import "./shell/written_ahead.ts";
import "./frame/page.css";
import { texts } from "./texts/texts.ts";

export async function main(): Promise<void> {
  document.documentElement.lang = texts.language;
  followTheme();
  // The daemon itself serves plain HTTP on localhost, which is a secure context.
  const isProxied = location.protocol === "https:" || !isSecureContext;
  const proxy = isProxied ? await loadPart(() => import("./shell/proxy_checks.tsx")) : null;
  if (await proxy?.showsFault()) {
    return;
  }
  await openSession();
  followPlaces();
  renderApp();
  await untilReady();
  followEvents();
  void proxy?.checkEvents();
}
