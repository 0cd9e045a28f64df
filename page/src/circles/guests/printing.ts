// Prints a poster or slips in place of the page; see `style/print.css`.

import { render, type VNode } from "preact";
import { useEffect } from "preact/hooks";

let host: HTMLElement | undefined;

/**
 * Returns a function that prints a sheet.
 *
 * It stays until the screen is left, because phones report the end of printing too early.
 */
export function usePrinter(): (sheet: VNode) => void {
  useEffect(() => () => host?.remove(), []);
  return (sheet) => {
    document.querySelector(".printed")?.remove();
    host = document.createElement("div");
    host.className = "printed";
    render(sheet, host);
    document.body.append(host);
    print();
  };
}
