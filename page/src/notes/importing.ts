// Imports files, one parcel after another. It goes on while the person is on another screen.

import { signal } from "@preact/signals";
import { Problem, type SourceChoice, addressOf, ask } from "../api/client.ts";
import { session } from "../api/session.ts";
import type { SpaceId } from "../api/space.ts";
import { loadMessages, messageOf, problemText } from "../texts/messages.ts";
import { arranging } from "../actions/arranging.ts";
import { type Parcel, folderParcel, parcelsOf } from "./parcels.ts";
import { type Packed, tarOf } from "./tar.ts";
import { words } from "./texts.ts";

const IGNORE_FILE = ".fractalityignore";
const PATHS_AT_ONCE = 500;

/** What has become of a parcel so far. */
export interface Report {
  space: SpaceId;
  parcel: Parcel;
  /** How much of it was sent, 0 to 1. */
  sent: number;
  isOver: boolean;
  applied: number;
  /** How many items had which effect; `unchanged` is one of them. */
  effects: Record<string, number>;
  /** How many hidden files, and copies of other programs, were not sent. */
  skipped: number;
  remarks: string[];
  failures: string[];
  /** Set if so much is gone that the person must say what that means. */
  vanished: { gone: number; known: number } | null;
  /** Set if the person must say to which source it belongs. */
  choice: SourceChoice | null;
  /** What the person has said, or an empty text. */
  source: string;
  /** By this it is undone. */
  step: number | null;
}

/** The reports of this tab, the newest first. */
export const reports = signal<readonly Report[]>([]);
let last = Promise.resolve();

/** Imports what a file chooser gave; the files of a folder know their paths. */
export function importChosen(space: SpaceId, files: readonly File[]): Promise<void> {
  const [folder] = files[0]?.webkitRelativePath.split("/") ?? [];
  const inFolder = () => files.map((file) => ({ path: file.webkitRelativePath.replace(/^[^/]*\//, ""), file }));
  return importParcels(space, folder ? [folderParcel(folder, inFolder())] : parcelsOf(files, words.import.together));
}

export async function importDropped(space: SpaceId, dropped: readonly (FileSystemEntry | File)[]): Promise<void> {
  const files: File[] = [];
  const folders: Parcel[] = [];
  for (const each of dropped) {
    try {
      if (each instanceof File || each.isFile) {
        files.push(each instanceof File ? each : await fileOf(each));
      } else {
        folders.push(folderParcel(each.name, await filesIn(each, "")));
      }
    } catch {
      const report = { ...waiting(space, { name: each.name, kind: "unknown" }), isOver: true, failures: [words.import.unread] };
      reports.value = [report, ...reports.value];
    }
  }
  await importParcels(space, [...folders, ...parcelsOf(files, words.import.together)]);
}

/** A shared space gets them only after a question. */
async function importParcels(space: SpaceId, parcels: readonly Parcel[]): Promise<void> {
  const run = async () => parcels.forEach((each) => begin(space, each));
  if (space === null || parcels.length === 0) {
    return run();
  }
  const counts = await Promise.all(parcels.map(async (each) => ("files" in each ? (await wanted(each.files)).length : 1)));
  const means = [parcels.map(({ name }) => name).join(", "), words.import.becomeShared];
  arranging.value = { what: "files", space, count: counts.reduce((sum, each) => sum + each), means, run };
}

/** Imports a parcel when its turn comes. With `deletes`, all that is gone there goes to the trash. */
export function begin(space: SpaceId, parcel: Parcel, deletes = false, source = ""): void {
  let report = { ...waiting(space, parcel), source };
  reports.value = [report, ...reports.value.filter((each) => each.parcel !== parcel)];
  const change = (more: Partial<Report>) => {
    report = { ...report, ...more };
    reports.value = reports.value.map((each) => (each.parcel === parcel ? report : each));
  };
  last = last.then(async () => {
    try {
      await loadMessages();
      change(await imported(space, parcel, deletes, source, change));
    } catch (error) {
      change({ failures: [(error instanceof Problem && error.message) || words.import.broken] });
    }
    change({ isOver: true });
  });
}

function waiting(space: SpaceId, parcel: Parcel): Report {
  const nothing = { sent: 0, applied: 0, skipped: 0, effects: {}, remarks: [], failures: [], vanished: null, step: null };
  return { space, parcel, isOver: false, choice: null, source: "", ...nothing };
}

async function imported(space: SpaceId, parcel: Parcel, deletes: boolean, source: string, change: (more: Partial<Report>) => void) {
  if (parcel.kind === "unknown") {
    throw new Problem(words.import.unknown, 422);
  }
  const format = parcel.kind === "file" ? parcel.format : "markdown";
  const query = { format, file: parcel.name, source, partial: parcel.kind === "some", force_deletions: deletes, ask: true };
  const body = await bodyOf(parcel, change);
  const before = await lastStep(space);
  const report = reportOf(await upload(addressOf("/v1/import", {}, query, space), body, (sent) => change({ sent })));
  const step = await lastStep(space);
  return { ...report, step: step === before ? null : step };
}

async function bodyOf(parcel: Exclude<Parcel, { kind: "unknown" }>, change: (more: Partial<Report>) => void) {
  if (parcel.kind !== "file") {
    const files = await wanted(parcel.files);
    change({ skipped: parcel.files.length - files.length });
    return tarOf(files);
  }
  if (parcel.isGzipped) {
    return new Blob([parcel.file], { type: "application/gzip" });
  }
  return new Blob([parcel.file], { type: /\.(?:zip|textpack)$/i.test(parcel.name) ? "application/zip" : "application/octet-stream" });
}

async function wanted(files: readonly Packed[]): Promise<Packed[]> {
  const taken = new Set<string>();
  const { "": ignore_file = "", ...inner_ignore_files } = await ignoreFiles(files);
  let whole: string | null | undefined;
  for (let at = 0; at < files.length; at += PATHS_AT_ONCE) {
    const paths = files.slice(at, at + PATHS_AT_ONCE).map(({ path }) => path);
    const answer = await ask("POST /v1/import/paths", { space: null, body: { paths, ignore_file, inner_ignore_files } });
    answer.paths.forEach((path) => taken.add(path));
    whole = answer.ignore_file;
  }
  const found = files.filter(({ path }) => taken.has(path));
  if (!whole) {
    return found;
  }
  const file = new File([Uint8Array.from(atob(whole), (letter) => letter.charCodeAt(0))], IGNORE_FILE);
  return [{ path: IGNORE_FILE, file }, ...found.filter(({ path }) => path !== IGNORE_FILE)];
}

/** Returns the ignore files in Base64, by the paths of their folders. */
async function ignoreFiles(files: readonly Packed[]): Promise<Record<string, string>> {
  const found = files.filter(({ path }) => `/${path}`.endsWith(`/${IGNORE_FILE}`));
  const read = async ({ path, file }: Packed) => {
    const letters = Array.from(new Uint8Array(await file.arrayBuffer()), (byte) => String.fromCharCode(byte));
    return [path.split("/").slice(0, -1).join("/"), btoa(letters.join(""))] as const;
  };
  return Object.fromEntries(await Promise.all(found.map(read)));
}

async function lastStep(space: SpaceId): Promise<number | null> {
  return (await ask("GET /v1/undo", { space }).catch(() => null))?.step ?? null; // there may be none
}

/** Sends a file, and returns the answer. Unlike `fetch`, this tells how far it is. */
function upload(address: string, body: Blob, onSent: (share: number) => void): Promise<string> {
  return new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    request.open("POST", address);
    request.setRequestHeader("Authorization", `Bearer ${session.value?.token ?? ""}`);
    request.upload.onprogress = ({ loaded, total }) => onSent(loaded / total);
    request.onerror = reject;
    request.onload = () => {
      const refusal = request.status === 200 ? null : JSON.parse(request.responseText);
      return refusal === null ? resolve(request.responseText) : reject(new Problem(problemText(refusal), request.status));
    };
    request.send(body);
  });
}

/** Reads the lines that `docs/reference/api.md` describes. */
function reportOf(answer: string): Partial<Report> {
  const lines = answer.trim().split("\n").map((line) => JSON.parse(line));
  const { done, applied, effects = {}, unchanged = 0, vanished = null, source } = lines.at(-1);
  if (done === undefined) {
    throw new Problem(words.import.broken, 503);
  }
  const choice = lines.find(({ problem }) => problem?.sources)?.problem;
  if (choice) {
    return { choice };
  }
  return {
    applied,
    effects: { ...effects, unchanged },
    vanished,
    ...(source && { source }),
    remarks: lines.flatMap((line) => (line.remark ? messageOf(line, "remark") : [])),
    failures: lines.flatMap(({ item, problem }) => (problem ? `${item}: ${problemText(problem)}` : [])),
  };
}

function fileOf(entry: FileSystemEntry): Promise<File> {
  return new Promise((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
}

async function filesIn(folder: FileSystemEntry, path: string): Promise<Packed[]> {
  const reader = (folder as FileSystemDirectoryEntry).createReader();
  const some = () => new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
  const found: Packed[][] = [];
  for (let entries = await some(); entries.length > 0; entries = await some()) {
    const read = async (entry: FileSystemEntry) =>
      entry.isFile ? [{ path: path + entry.name, file: await fileOf(entry) }] : filesIn(entry, `${path}${entry.name}/`);
    found.push(...(await Promise.all(entries.filter(({ name }) => name !== ".git").map(read)))); // it can be huge
  }
  return found.flat();
}

addEventListener("beforeunload", (event) => {
  if (reports.value.some(({ isOver }) => !isOver)) {
    event.preventDefault();
  }
});
