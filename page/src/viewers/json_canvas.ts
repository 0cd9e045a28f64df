// Reads JSON Canvas 1.0 (jsoncanvas.org), and computes where its cards and arrows are.

import { words } from "./texts.ts";

export interface Point {
  x: number;
  y: number;
}

export interface Box extends Point {
  width: number;
  height: number;
}

export interface Card extends Box {
  type: string;
  /** Markdown; of a group, its label. */
  text: string;
  /** For CSS; empty for the usual one. */
  colour: string;
}

export interface Arrow {
  /** SVG paths. */
  line: string;
  heads: string;
  middle: Point;
  label: string;
  colour: string;
}

export interface Canvas {
  cards: Card[];
  arrows: Arrow[];
  bounds: Box;
}

type Fields = Record<string, unknown>;

const MOST_ITEMS = 2000;
const MARGIN = 60;
const HEAD = 14;
const PRESETS = ["#e5484d", "#ec7500", "#d4a300", "#30a46c", "#05a2c2", "#8e6ae0"];
const SIDES = new Map<unknown, Point>([
  ["top", { x: 0, y: -1 }],
  ["right", { x: 1, y: 0 }],
  ["bottom", { x: 0, y: 1 }],
  ["left", { x: -1, y: 0 }],
]);

const textOf = (value: unknown) => (typeof value === "string" ? value : "");
const isObject = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** Throws an error for people to read. An arrow to a card that is not there is left out. */
export function parseCanvas(source: string): Canvas {
  const { nodes, edges } = objectIn(source);
  const entries = listOf(nodes).map(({ id, ...fields }) => [id, cardOf(fields)] as const);
  const byId = new Map(entries);
  const arrows = listOf(edges).flatMap(({ fromNode, toNode, ...fields }) => {
    const [from, to] = [byId.get(fromNode), byId.get(toNode)];
    return from && to ? arrowOf(from, to, fields) : [];
  });
  const cards = entries.map(([, card]) => card);
  if (cards.length === 0) {
    throw new Error(words.emptyCanvas);
  }
  return { cards, arrows, bounds: boundsOf(cards) };
}

function objectIn(source: string): Fields {
  try {
    return listOf([JSON.parse(source.trim() || "{}")])[0] as Fields;
  } catch (cause) {
    throw new Error(words.badCanvas, { cause });
  }
}

function listOf(value: unknown): Fields[] {
  const list = value ?? [];
  if (!Array.isArray(list) || !list.every(isObject)) {
    throw new Error(words.badCanvas);
  }
  if (list.length > MOST_ITEMS) {
    throw new Error(words.largeCanvas(MOST_ITEMS));
  }
  return list;
}

function cardOf({ type, x, y, width, height, color, ...content }: Fields): Card {
  const box = { x, y, width, height } as Box;
  if (!Object.values(box).every(Number.isFinite) || box.width < 0 || box.height < 0) {
    throw new Error(words.badCanvas);
  }
  const { text, label, url, file, subpath } = content;
  const shown = type === "file" ? embedOf(textOf(file), textOf(subpath)) : (text ?? url ?? label);
  return { ...box, type: textOf(type), text: textOf(shown), colour: colourOf(color) };
}

/** Returns Markdown that embeds the file at a path, which starts at the top of the vault. */
function embedOf(path: string, subpath: string): string {
  if (/[[\]|#^%\\]/.test(path) || /[[\]|%\\]/.test(subpath)) {
    const encoded = (part: string) =>
      part.replace(/[[\]|#^%\\<>& ]/g, (sign) => encodeURIComponent(sign));
    return `![](</${encoded(path)}${subpath && `#${encoded(subpath.slice(1))}`}>)`;
  }
  // With `.md`, the name would be looked up in the folder of the canvas first.
  return `![[${path.replace(/^([^.]*)\.md$/i, "$1")}${subpath}]]`;
}

function colourOf(value: unknown): string {
  const name = typeof value === "number" ? `${value}` : textOf(value);
  return /^#[\da-f]{3,8}$/i.test(name) ? name : (PRESETS[Number(name) - 1] ?? "");
}

function boundsOf(cards: Box[]): Box {
  const x = Math.min(...cards.map((each) => each.x)) - MARGIN;
  const y = Math.min(...cards.map((each) => each.y)) - MARGIN;
  const width = Math.max(...cards.map((each) => each.x + each.width)) + MARGIN - x;
  const height = Math.max(...cards.map((each) => each.y + each.height)) + MARGIN - y;
  return { x, y, width, height };
}

/** Returns where an arrow meets a card, and the way out. Without a side, it faces the other card. */
function anchorOf(card: Box, side: unknown, other: Box): Point & { out: Point } {
  const dx = other.x - card.x + (other.width - card.width) / 2;
  const dy = other.y - card.y + (other.height - card.height) / 2;
  const facing =
    Math.abs(dx) > Math.abs(dy) ? { x: Math.sign(dx), y: 0 } : { x: 0, y: Math.sign(dy) };
  const out = SIDES.get(side) ?? facing;
  return {
    x: card.x + (card.width * (1 + out.x)) / 2,
    y: card.y + (card.height * (1 + out.y)) / 2,
    out,
  };
}

function arrowOf(from: Box, to: Box, fields: Fields): Arrow {
  const { fromSide, toSide, fromEnd, toEnd, label, color } = fields;
  const [a, b] = [anchorOf(from, fromSide, to), anchorOf(to, toSide, from)];
  const reach = Math.min(Math.hypot(a.x - b.x, a.y - b.y) / 2, MARGIN * (4 / 3));
  const at = ({ x, y, out }: typeof a, along = 0, across = 0) =>
    `${x + out.x * along + out.y * across},${y + out.y * along + out.x * across}`;
  const head = (end: typeof a) =>
    `M${at(end)} ${at(end, HEAD, HEAD / 2)} ${at(end, HEAD, -HEAD / 2)}Z`;
  const half = (axis: keyof Point) =>
    (a[axis] + b[axis]) / 2 + (3 / 8) * reach * (a.out[axis] + b.out[axis]);
  return {
    line: `M${at(a)} C${at(a, reach)} ${at(b, reach)} ${at(b)}`,
    heads: (fromEnd === "arrow" ? head(a) : "") + (toEnd === "none" ? "" : head(b)),
    middle: { x: half("x"), y: half("y") },
    label: textOf(label),
    colour: colourOf(color),
  };
}
