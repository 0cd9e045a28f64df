// Says how files that somebody has chosen are imported: by their names, as the command line does.

import type { Packed } from "./tar.ts";

const FORMATS = new Map([
  ["jsonl", "jsonl"],
  ["ndjson", "jsonl"],
  ["graphml", "graphml"],
  ["tar", "markdown"],
  ["zip", "markdown"],
  ["textpack", "markdown"],
  ["enex", "enex"],
  ["jex", "jex"],
  ["json", "json"],
  ["canvas", "canvas"],
  ["opml", "opml"],
  ["mm", "freemind"],
  ["xmind", "xmind"],
  ["csv", "csv"],
  ["tsv", "csv"],
]);
const OTHER_NOTE = /\.(?:markdown|mdown|mkd|txt)$/i;
const NOTE = /\.md$/i;
const PAGE = /\.(?:html?|xhtml)$/i;
/** An export explains its notes by this file, so it comes first. */
const OF_EXPORT = ".fractality/graph.jsonl";

/** What one request imports. */
export type Parcel =
  | { name: string; kind: "file"; file: File; format: string; isGzipped: boolean }
  /** `some` are files without a folder: others that came with them before are not gone. */
  | { name: string; kind: "folder" | "some"; files: readonly Packed[] }
  | { name: string; kind: "unknown" };

export function folderParcel(name: string, files: readonly Packed[]): Parcel {
  const rank = ({ path }: Packed) => (path === OF_EXPORT ? 0 : NOTE.test(path) ? 1 : 2);
  return { name, kind: "folder", files: files.toSorted((a, b) => rank(a) - rank(b) || (a.path < b.path ? -1 : 1)) };
}

/** Notes and their pictures are one parcel, so that they find each other. Each other file is one. */
export function parcelsOf(files: readonly File[], together: string): Parcel[] {
  const alone = files.flatMap((file) => fileParcel(file) ?? []);
  const rest = files.filter((file) => fileParcel(file) === null);
  const packed = rest.map((file) => ({ path: file.name.replace(OTHER_NOTE, ".md"), file }));
  if (!packed.some(({ path }) => NOTE.test(path) || PAGE.test(path))) {
    return [...alone, ...rest.map(({ name }) => ({ name, kind: "unknown" }) as const)];
  }
  const name = rest.length === 1 ? (rest[0]?.name ?? together) : together;
  return [...alone, { ...folderParcel(name, packed), kind: "some" } as Parcel];
}

function fileParcel(file: File): Parcel | null {
  const name = file.name.toLowerCase().replace(/\.tgz$/, ".tar.gz");
  const format = FORMATS.get(/\.(\w+)(?:\.gz)?$/.exec(name)?.[1] ?? "");
  return format === undefined ? null : { name: file.name, kind: "file", file, format, isGzipped: name.endsWith(".gz") };
}
