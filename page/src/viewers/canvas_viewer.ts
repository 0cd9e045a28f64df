// Shows a canvas, on the screen and on paper.

import { element, withAttributes } from "./elements.ts";
import type { Arrow, Canvas, Point } from "./json_canvas.ts";
import { zoomFrame } from "./zooming.ts";

const PAPER = { width: 640, height: 820 };
const MOST_SCALE = 2;
const CARDS_AT_ONCE = 8;

type Render = (markdown: string) => Node;

export function printedCanvas(canvas: Canvas, render: Render): HTMLElement {
  const { width, height } = canvas.bounds;
  const drawing = drawingOf(canvas, (card, text) => card.append(render(text)));
  drawing.style.setProperty(
    "--scale",
    `${Math.min(1, PAPER.width / width, PAPER.height / height)}`,
  );
  return drawing;
}

export function canvasViewer(
  canvas: Canvas,
  name: string,
  render: Render,
  signal: AbortSignal,
): HTMLElement {
  const waiting: [card: HTMLElement, text: string][] = [];
  const drawing = drawingOf(canvas, (card, text) => waiting.push([card, text]));
  const { width, height } = canvas.bounds;
  let zoom = 1;
  const fitting = (): number => Math.min(1, area.offsetWidth / width, area.offsetHeight / height);
  const resize = (to: number) => {
    zoom = to;
    drawing.style.setProperty("--scale", `${fitting() * zoom * 0.99}`); // rounding brings no scroll bars
  };
  const { frame, area } = zoomFrame(name, resize, () => MOST_SCALE / fitting());
  area.classList.add("canvas-area");
  area.append(drawing);
  panByMouse(area);
  const resizing = new ResizeObserver(() => resize(zoom));
  resizing.observe(frame);
  signal.addEventListener("abort", () => resizing.disconnect());

  // Hundreds of cards at once would freeze the window.
  const fillSome = () => {
    if (!signal.aborted && waiting.length > 0) {
      for (const [card, text] of waiting.splice(0, CARDS_AT_ONCE)) {
        card.append(render(text));
      }
      requestAnimationFrame(fillSome);
    }
  };
  requestAnimationFrame(fillSome);
  return frame;
}

function panByMouse(area: HTMLElement): void {
  area.onpointerdown = ({ target, pointerId, pointerType, button }) => {
    const isBackground = target !== area && !(target as Element).closest(".canvas-card");
    if (pointerType === "mouse" && button === 0 && isBackground) {
      area.setPointerCapture(pointerId);
    }
  };
  area.onpointermove = ({ pointerId, movementX, movementY }) => {
    if (area.hasPointerCapture(pointerId)) {
      area.scrollBy(-movementX, -movementY);
    }
  };
}

function drawingOf(
  { cards, arrows, bounds }: Canvas,
  fill: (card: HTMLElement, text: string) => void,
): HTMLElement {
  const place = ({ x, y }: Point) => `left: ${x - bounds.x}px; top: ${y - bounds.y}px;`;
  const boxes = cards.map(({ type, text, colour, width, height, ...corner }) => {
    const style = `${place(corner)} width: ${width}px; height: ${height}px; ${tint(colour)}`;
    if (type === "group") {
      return withAttributes(element("div", "canvas-group", element("bdi", "", text)), { style });
    }
    const card = element("div", type === "file" ? "canvas-card of-file" : "canvas-card");
    fill(card, text);
    return withAttributes(card, { style, tabindex: "0" });
  });
  const labels = arrows
    .filter(({ label }) => label !== "")
    .map(({ label, middle }) =>
      withAttributes(element("bdi", "canvas-label", label), { style: place(middle) }),
    );
  const viewBox = `${bounds.x} ${bounds.y} ${bounds.width} ${bounds.height}`;
  const lines = svgElement("svg", { viewBox, "aria-hidden": "true" });
  lines.append(...arrows.flatMap(pathsOf));
  const plane = element("div", "canvas-plane", lines, ...boxes, ...labels);
  const style = `--width: ${bounds.width}px; --height: ${bounds.height}px`;
  return withAttributes(element("div", "canvas", plane), { style, dir: "ltr" });
}

function tint(colour: string): string {
  return colour && `--tint: ${colour}`;
}

function pathsOf({ line, heads, colour }: Arrow): SVGElement[] {
  return [
    svgElement("path", { d: line, class: "canvas-line", style: tint(colour) }),
    svgElement("path", { d: heads, class: "canvas-heads", style: tint(colour) }),
  ];
}

function svgElement(name: string, attributes: Record<string, string>): SVGElement {
  return withAttributes(document.createElementNS("http://www.w3.org/2000/svg", name), attributes);
}
