// The edge at which the sidebar is resized: by dragging, or with the arrow keys.

import { useLayoutEffect, useState } from "preact/hooks";
import { texts } from "../texts/texts.ts";

const NAME = "fractality-sidebar-width";
const LEAST = 240;
const MOST = 640;
const STEP = 16;

export function SidebarEdge() {
  // 0 is the default, which follows the window.
  const [width, setWidth] = useState(() => Number(localStorage.getItem(NAME)) || 0);
  useLayoutEffect(() => {
    document.body.style.setProperty("--sidebar-width", width ? `min(${width}px, 50vw)` : null);
  }, [width]);
  const keep = (pixels: number) => {
    localStorage.setItem(NAME, String(pixels));
    setWidth(pixels);
  };
  const resize = (pixels: number) =>
    keep(Math.round(Math.min(MOST, innerWidth / 2, Math.max(LEAST, pixels))));
  const shown = width || Math.round(Math.min(340, Math.max(248, innerWidth * 0.18)));
  return (
    // biome-ignore lint/a11y/useSemanticElements: an <hr> cannot take the focus of a splitter
    <div
      class="sidebar-edge"
      role="separator"
      tabIndex={0}
      aria-label={texts.sidebar.width}
      aria-orientation="vertical"
      aria-valuemin={LEAST}
      aria-valuemax={MOST}
      aria-valuenow={shown}
      onPointerDown={(event) => {
        event.preventDefault(); // else dragging selects text
        event.currentTarget.setPointerCapture(event.pointerId);
      }}
      onPointerMove={(event) =>
        event.currentTarget.hasPointerCapture(event.pointerId) && resize(event.clientX)
      }
      onDblClick={() => keep(0)}
      onKeyDown={({ key }) => {
        const step = { ArrowLeft: -STEP, ArrowRight: STEP }[key];
        return key === "Enter" ? keep(0) : step && resize(shown + step);
      }}
    />
  );
}
