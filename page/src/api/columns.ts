// The thoughts of the land as columns, in the form that docs/reference/api.md describes.

export const LAST = 65_535; // the largest coordinate and the brightest light

/** The types of nodes that come with notes, and in which nobody writes. */
export const MINOR_TYPES = ["placeholder", "file", "tag"];

const HEADER_BYTES = 8;

/** One value for each thought in each column, in the same order. */
export interface Columns {
  /** The numbers of the thoughts on this device, ascending. */
  numbers: Uint32Array;
  x: Uint16Array;
  y: Uint16Array;
  light: Uint16Array;
}

/** Returns the columns in an answer of `GET /v1/land`, without copying them. */
export function columnsOf(bytes: ArrayBuffer): Columns {
  const [count = 0] = new Uint32Array(bytes, 0, 1);
  const column = (start: number) => new Uint16Array(bytes, HEADER_BYTES + start * count, count);
  return {
    numbers: new Uint32Array(bytes, HEADER_BYTES, count),
    x: column(4),
    y: column(6),
    light: column(8),
  };
}

/** Takes the light from placeholders, files and tags, so that notes shine and are named first. */
export function dimMinor(bytes: ArrayBuffer, types: readonly string[]): void {
  const { light } = columnsOf(bytes);
  const isMinor = types.map((type) => MINOR_TYPES.includes(type));
  new Uint8Array(bytes, HEADER_BYTES + 11 * light.length, light.length).forEach((type, at) => {
    light[at] = isMinor[type] ? 0 : Math.max(light[at] as number, 1);
  });
}

/** Returns the columns without the attachments. */
export function withoutFiles(bytes: ArrayBuffer, types: readonly string[]): Columns {
  const columns = columnsOf(bytes);
  const { length } = columns.numbers;
  const [ofEach, file] = [new Uint8Array(bytes, HEADER_BYTES + 11 * length, length), types.indexOf("file")];
  return ofEach.includes(file) ? only(columns, (at) => ofEach[at] !== file) : columns;
}

/** Returns the columns with some of their positions. */
export function only({ numbers, x, y, light }: Columns, isKept: (at: number) => boolean): Columns {
  const kept = (_: number, at: number) => isKept(at);
  return { numbers: numbers.filter(kept), x: x.filter(kept), y: y.filter(kept), light: light.filter(kept) };
}
