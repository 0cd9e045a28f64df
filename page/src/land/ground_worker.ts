// Holds the thoughts and paints the land, beside the page so that it never stands still.

import { type Columns, columnsOf, dimMinor, only, withoutFiles } from "../api/columns.ts";
import type { Answers, Options, Question } from "./ground.ts";
import { type Energy, brightest, litBy, nearest } from "./lights.ts";
import { linesOf, linesWithin } from "./links.ts";
import { paint, painted, pathsOf } from "./painting.ts";
import { reliefOf } from "./relief.ts";

const MOST_LIGHTS = 300;
const MOST_LINES = 1500; // more of them hide the thoughts

let loaded = { bytes: new ArrayBuffer(8), types: [] as readonly string[] };
let links = new ArrayBuffer(8);
let options: Options = { hasAttachments: false, hasLinks: true, matches: null };
/** The thoughts that make the relief. A filter leaves it, so that places are recognised. */
let all: Columns = columnsOf(loaded.bytes);
let extent = { count: 0, box: { left: 0, top: 0, right: 65_535, bottom: 65_535 } };
/** The thoughts and links that are shown. */
let columns = all;
let lines: Uint16Array = new Uint16Array();
let paths: Path2D[] = [];
/** The energies of an earlier time, while somebody looks at it. */
let earlier: readonly Energy[] | null = null;

onmessage = ({ data: [id, question] }: MessageEvent<[number, Question]>) => {
  const [answer, ...transfer] = answerTo(question);
  postMessage([id, answer], { transfer });
};

function raiseRelief(): void {
  all = options.hasAttachments ? columnsOf(loaded.bytes) : withoutFiles(loaded.bytes, loaded.types);
  const relief = reliefOf(all);
  paths = pathsOf(relief);
  extent = { count: all.x.length, box: relief.box };
}

function applyFilter(): void {
  const matches = options.matches && new Set(options.matches);
  columns = matches ? only(all, (at) => matches.has(all.numbers[at] as number)) : all;
  lines = options.hasLinks ? linesOf(links, columns) : new Uint16Array();
}

function answerTo(question: Question): [Answers[keyof Answers], ...Transferable[]] {
  if (question.kind === "load") {
    loaded = question;
    dimMinor(loaded.bytes, loaded.types);
    raiseRelief();
    applyFilter();
    return [extent];
  }
  if (question.kind === "links") {
    links = question.bytes;
    applyFilter();
    return [null];
  }
  if (question.kind === "show") {
    const isOtherLand = options.hasAttachments !== question.options.hasAttachments;
    options = question.options;
    if (isOtherLand && loaded.types.includes("file")) {
      raiseRelief();
    }
    applyFilter();
    return [extent];
  }
  if (question.kind === "light") {
    earlier = question.energies;
    return [null];
  }
  if (question.kind === "find") {
    return [nearest(columns, question.at, question.within)];
  }
  const { width, height, ratio } = question.canvas;
  const surface = new OffscreenCanvas(Math.ceil(width * ratio), Math.ceil(height * ratio));
  const context = surface.getContext("2d", { alpha: false }) as OffscreenCanvasRenderingContext2D;
  const box = painted(question.canvas);
  const lights =
    earlier === null
      ? brightest(columns, box, MOST_LIGHTS)
      : brightest(litBy(columns, earlier), box, MOST_LIGHTS).filter(({ light }) => light > 0);
  paint(context, question.canvas, { columns, paths, lines: linesWithin(lines, box, MOST_LINES), lights, colours: question.colours });
  const picture = surface.transferToImageBitmap();
  return [{ picture, lights }, picture];
}
