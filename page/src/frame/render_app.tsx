// Renders the app, on a computer and on a phone.

import { options, render } from "preact";
import { markBusy, startIdleSignal } from "../api/idle.ts";
import { Frame } from "./frame.tsx";

/** From now on, each render counts as work for the idle signal. */
export function renderApp(): void {
  const { diffed } = options;
  options.diffed = (vnode) => {
    diffed?.(vnode);
    markBusy();
  };
  render(<Frame />, document.body);
  startIdleSignal();
}
