// The frame of a PDF or a canvas: a toolbar above an area that scrolls and zooms.

import { element, withAttributes } from "./elements.ts";
import { words } from "./texts.ts";

const STEP = Math.SQRT2;

export interface ZoomFrame {
  frame: HTMLElement;
  toolbar: HTMLElement;
  area: HTMLElement;
}

/** `apply` resizes the content. At a zoom of 1 it fits; `most` returns the largest zoom. */
export function zoomFrame(
  name: string,
  apply: (zoom: number) => void,
  most: () => number,
): ZoomFrame {
  const attributes = { role: "group", "aria-label": name, tabindex: "0" };
  const area = withAttributes(element("div", "viewer-area"), attributes);
  let zoom = 1;
  const zoomTo = (wanted: number) => {
    const [across, down] = [area.clientWidth / 2, area.clientHeight / 2];
    const x = (area.scrollLeft + across) / area.scrollWidth;
    const y = (area.scrollTop + down) / area.scrollHeight;
    zoom = Math.max(0.5, Math.min(wanted, most()));
    apply(zoom);
    area.scrollTo(x * area.scrollWidth - across, y * area.scrollHeight - down);
  };
  const button = (text: string, title: string, onclick: () => void) =>
    Object.assign(element("button", "", text), {
      type: "button",
      title,
      ariaLabel: title,
      onclick,
    });
  const toolbar = element(
    "div",
    "viewer-toolbar",
    button("−", words.zoomOut, () => zoomTo(zoom / STEP)),
    button("+", words.zoomIn, () => zoomTo(zoom * STEP)),
    button(words.fit, words.fit, () => zoomTo(1)),
  );
  const frame = withAttributes(element("div", "viewer", toolbar, area), { dir: "ltr" });
  return { frame, toolbar, area };
}
