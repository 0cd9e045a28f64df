// Paints the land: relief, a dot for each thought, and the lights.

import { type Columns, LAST } from "../api/columns.ts";
import type { Light } from "./lights.ts";
import type { Relief } from "./relief.ts";
import { type Box, type View, onLand } from "./view.ts";

/** The colours of the land, as CSS writes them. */
export interface Colours {
  sea: string;
  land: string;
  height: string;
  contour: string;
  dot: string;
  ember: string;
  hot: string;
  /** Lights add up in the dark, and are ink on paper. */
  isDark: boolean;
}

/** What to paint, and how large. */
export interface Canvas {
  view: View;
  /** In pixels of the page; a device can have several for each. */
  width: number;
  height: number;
  ratio: number;
}

type Context = OffscreenCanvasRenderingContext2D;

/** Returns the part of the land that is painted. */
export function painted({ view, width, height }: Canvas): Box {
  const { x: left, y: top } = onLand(view, { x: -width / 2, y: -height / 2 });
  const { x: right, y: bottom } = onLand(view, { x: width / 2, y: height / 2 });
  return { left, top, right, bottom };
}

/** Paints the whole canvas. */
export function paint(
  context: Context,
  canvas: Canvas,
  { columns, paths, lines, lights, colours }: { columns: Columns; paths: Path2D[]; lines: Uint16Array[]; lights: Light[]; colours: Colours },
): void {
  const { view, width, height, ratio } = canvas;
  context.setTransform(1, 0, 0, 1, 0, 0);
  context.globalCompositeOperation = "source-over";
  context.fillStyle = colours.sea;
  context.fillRect(0, 0, width * ratio, height * ratio);
  const scale = view.scale * ratio;
  const [left, top] = [(width * ratio) / 2 - view.x * scale, (height * ratio) / 2 - view.y * scale];
  context.setTransform(scale, 0, 0, scale, left, top);
  paintRelief(context, paths, colours, 1 / view.scale);
  paintLinks(context, lines, colours, 1 / scale);
  context.setTransform(1, 0, 0, 1, 0, 0);
  const area = areaOf(canvas, left, top);
  context.drawImage(dots(columns, canvas, area, colours.dot), area.left, area.top);
  context.setTransform(ratio, 0, 0, ratio, (width * ratio) / 2, (height * ratio) / 2);
  paintLights(context, view, lights, colours);
}

/** Returns the lines of a relief, ready to be painted. */
export function pathsOf({ levels }: Relief): Path2D[] {
  return levels.map((level) => {
    const path = new Path2D();
    for (const line of level) {
      path.moveTo(line[0] as number, line[1] as number);
      for (let at = 2; at < line.length; at += 2) {
        path.lineTo(line[at] as number, line[at + 1] as number);
      }
      path.closePath();
    }
    return path;
  });
}

function paintRelief(context: Context, paths: Path2D[], colours: Colours, pixel: number): void {
  context.lineWidth = pixel;
  context.strokeStyle = colours.contour;
  paths.forEach((path, level) => {
    context.fillStyle = level === 0 ? colours.land : colours.height;
    context.globalAlpha = level === 0 ? 1 : 0.045;
    context.fill(path, "evenodd");
    context.globalAlpha = level === 0 ? 0.8 : level % 4 === 0 ? 0.45 : 0.14;
    context.stroke(path);
  });
  context.globalAlpha = 1;
}

/** The more there are, the fainter. Lines of one device pixel are the fastest to paint. */
function paintLinks(context: Context, lines: Uint16Array[], colours: Colours, pixel: number): void {
  context.lineWidth = pixel;
  context.strokeStyle = colours.dot;
  context.globalAlpha = Math.min(0.6, 5 / Math.sqrt(lines.length));
  for (const [fromX = 0, fromY = 0, toX = 0, toY = 0] of lines) {
    context.beginPath();
    context.moveTo(fromX, fromY);
    context.lineTo(toX, toY);
    context.stroke();
  }
  context.globalAlpha = 1;
}

/** Returns the device pixels that the land can cover; from afar, they are few. Its corner is at `left`, `top`. */
function areaOf({ view, width, height, ratio }: Canvas, left: number, top: number): Box {
  const side = LAST * view.scale * ratio + 2 * Math.ceil(ratio);
  const [from, above] = [Math.max(Math.floor(left), 0), Math.max(Math.floor(top), 0)];
  const right = Math.max(Math.ceil(Math.min(left + side, width * ratio)), from + 1);
  return { left: from, top: above, right, bottom: Math.max(Math.ceil(Math.min(top + side, height * ratio)), above + 1) };
}

/** Returns a picture with a dot for each thought. Where many stand, it is denser. */
function dots({ x, y }: Columns, { view, width, height, ratio }: Canvas, area: Box, colour: string): OffscreenCanvas {
  const [across, down] = [area.right - area.left, area.bottom - area.top];
  const canvas = new OffscreenCanvas(across, down);
  const context = canvas.getContext("2d") as Context;
  context.fillStyle = colour;
  context.fillRect(0, 0, 1, 1);
  const [red = 0, green = 0, blue = 0] = context.getImageData(0, 0, 1, 1).data;
  const image = new ImageData(across, down);
  const pixels = image.data;
  const scale = view.scale * ratio;
  const [left, top] = [(width * ratio) / 2 - view.x * scale - area.left, (height * ratio) / 2 - view.y * scale - area.top];
  const size = Math.max(1, Math.round(ratio));
  for (let at = 0; at < x.length; at++) {
    const column = Math.floor(left + (x[at] as number) * scale);
    const row = Math.floor(top + (y[at] as number) * scale);
    if (column < 0 || row < 0 || column + size > across || row + size > down) {
      continue;
    }
    for (let each = 0; each < size * size; each++) {
      const pixel = 4 * ((row + Math.floor(each / size)) * across + column + (each % size));
      pixels[pixel] = red;
      pixels[pixel + 1] = green;
      pixels[pixel + 2] = blue;
      pixels[pixel + 3] = Math.min((pixels[pixel + 3] as number) + 90, 200);
    }
  }
  context.putImageData(image, 0, 0);
  return canvas;
}

function paintLights(context: Context, view: View, lights: Light[], colours: Colours): void {
  context.globalCompositeOperation = colours.isDark ? "lighter" : "multiply";
  for (const { x, y, light } of lights) {
    const [across, down] = [(x - view.x) * view.scale, (y - view.y) * view.scale];
    const radius = 2.4 + 31 * light;
    context.globalAlpha = 0.1 + 0.5 * light;
    context.drawImage(halo(colours.ember), across - radius, down - radius, 2 * radius, 2 * radius);
  }
  context.globalCompositeOperation = "source-over";
  for (const { x, y, light } of lights) {
    context.globalAlpha = 0.45 + 0.55 * Math.min(1, 3 * light);
    context.fillStyle = light > 0.45 ? colours.hot : colours.ember;
    context.beginPath();
    context.arc((x - view.x) * view.scale, (y - view.y) * view.scale, 0.8 + 3.3 * light, 0, 2 * Math.PI);
    context.fill();
  }
  context.globalAlpha = 1;
}

const HALO = 64; // pixels
const halos = new Map<string, OffscreenCanvas>();

/** Returns a soft round light. It is painted once for each colour. */
function halo(colour: string): OffscreenCanvas {
  let canvas = halos.get(colour);
  if (canvas === undefined) {
    canvas = new OffscreenCanvas(HALO, HALO);
    const context = canvas.getContext("2d") as Context;
    const gradient = context.createRadialGradient(HALO / 2, HALO / 2, 0, HALO / 2, HALO / 2, HALO / 2);
    for (const [stop, share] of [[0, 1], [0.25, 0.5], [0.55, 0.15], [1, 0]] as const) {
      gradient.addColorStop(stop, `color-mix(in srgb, ${colour} ${share * 100}%, transparent)`);
    }
    context.fillStyle = gradient;
    context.fillRect(0, 0, HALO, HALO);
    halos.set(colour, canvas);
  }
  return canvas;
}
