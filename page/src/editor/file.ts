// The files of thoughts: how they are added, and how a browser gets them.

import { signal } from "@preact/signals";
import { abilities } from "../api/abilities.ts";
import { Problem, addressOf, ask, send } from "../api/client.ts";
import { phone } from "../api/companion.ts";
import type { SpaceId, VaultNode } from "../api/space.ts";
import { tell } from "../shell/notice.tsx";
import { save } from "../shell/saving.tsx";
import { tellUndoable } from "../shell/undo.ts";
import { texts } from "../texts/texts.ts";
import { SVG, addressOfSvg } from "../viewers/svg.ts";

/** The type of the link from a thought to a file. */
export const ATTACHMENT = "attachment";

const CREATED = 201;
const ACCEPTED = 202;
/** A phone holds a whole file in its memory, to send it or to show it. */
export const MOST_ON_PHONE = 32 * 1024 * 1024;
const MOST_LETTERS = 40; // of the name of a file

let lastNamed = 0;

/** What a node of the type `file` says about its file. */
export interface FileOfNode {
  hash: string;
  size: number;
  type: string;
  space: SpaceId;
}

/** The references of the pictures that the open text shows; names for pasted ones. They need not be shown twice. */
export const shownInText = signal<ReadonlySet<string>>(new Set());

/** The picture that somebody sees in large, or null. */
export const large = signal<VaultNode | null>(null);

/** Returns the file that a text calls by its key, its label, or the end of its path. */
export function fileCalled<T extends Pick<VaultNode, "key" | "label">>(name: string, files: readonly T[]): T | undefined {
  const path = name.replace(/^(?:\.{0,2}\/)+/, "").toLowerCase();
  const fits = ({ key, label }: T) => `/${key.toLowerCase()}`.endsWith(`/${path}`) || label.toLowerCase() === path;
  return files.find(({ key }) => key === name) ?? files.find(fits);
}

/** Returns the file that a node describes, or null. */
export function fileOf({ type, metadata, space }: Pick<VaultNode, "type" | "metadata" | "space">): FileOfNode | null {
  const { file } = metadata as { file?: Partial<FileOfNode> };
  const { hash, size, type: kind = "" } = file ?? {};
  return type === "file" && typeof hash === "string" && typeof size === "number" ? { hash, size, type: kind, space } : null;
}

/** Says how the page shows a file: only what runs nothing is shown. */
export function waysToShow(type: string): "picture" | "sound" | "film" | "name" {
  if (/^image\/(png|jpeg|gif|webp|avif|bmp|svg\+xml)$/.test(type)) {
    return "picture";
  }
  return type.startsWith("audio/") ? "sound" : type.startsWith("video/") ? "film" : "name";
}

/** Says which viewer shows the file of a node. A canvas has no media type. */
export function viewerFor(node: Pick<VaultNode, "type" | "metadata" | "label" | "space">): "pdf" | "canvas" | null {
  const file = fileOf(node);
  return file && (file.type === "application/pdf" ? "pdf" : /\.canvas$/i.test(node.label) ? "canvas" : null);
}

/** Returns a name that no other file has, as Obsidian makes them: a link finds a file by its name alone. */
function nameFor({ name }: File): string {
  lastNamed = Math.max(Date.now(), lastNamed + 1000);
  const time = new Date(lastNamed - new Date().getTimezoneOffset() * 60_000).toISOString().replace(/\D/g, "").slice(0, 14);
  const [, stem = "", ending = ""] = /^(.*?)(\.\w+)?$/s.exec(name.normalize("NFC")) ?? [];
  const plain = [...stem.replace(/[[\]|#^\\/:*?"<>%\p{Cc}]+/gu, " ").replace(/^[\s.]+/, "")].slice(0, MOST_LETTERS).join("").trim();
  return `${plain === "" || plain === "image" ? "Pasted image" : plain} ${time}${ending}`;
}

export function uniquelyNamed(file: File): File {
  return new File([file], nameFor(file), { type: file.type });
}

/** Returns the Markdown that shows some files. */
export function embedsOf(files: readonly File[]): string {
  return files.map(({ name }) => `![[${name}]]`).join(" ");
}

/** Stores a file, and links it to a thought, unless it has it already. */
export async function attach({ space, key, label }: VaultNode, file: File): Promise<void> {
  const name = file.name || file.type;
  let status = 0;
  await save({ title: label, text: name, file }, async () => {
    ({ status } = await send("POST /v1/nodes/{key}/files", { space, path: { key }, query: { name }, body: file }));
  });
  if (status === CREATED) {
    await tellUndoable(space, texts.files.added(name));
  } else if (status !== 0) {
    tell(status === ACCEPTED ? texts.files.added(name) : texts.files.isThere(name));
  }
}

/** Returns an address of a file that works for an hour, also in elements that send no token. */
export async function addressOfFile(file: FileOfNode): Promise<string> {
  if (!abilities.canStreamFiles) {
    // No address leads through its link. With its own type, an SVG or HTML file could run as a page of the app.
    const type = /^(?:audio|video)\/[\w.-]+$|^application\/pdf$/.test(file.type) ? file.type : "application/octet-stream";
    return URL.createObjectURL(new Blob([await contentOf(file, new AbortController().signal)], { type }));
  }
  const path = `/v1/files/${file.hash}`;
  const { space } = file;
  const { ticket } = await ask("POST /v1/tickets", { body: { path }, space });
  return addressOf(path, {}, { ticket }, space);
}

/** Returns an address of a picture within this page; whoever asks revokes it. */
export async function pictureOf(file: FileOfNode, signal: AbortSignal): Promise<string> {
  return addressOfPicture(await contentOf(file, signal));
}

export async function addressOfPicture(content: Blob): Promise<string> {
  return content.type === SVG ? addressOfSvg(content) : URL.createObjectURL(content);
}

export async function contentOf({ hash, size, type, space }: FileOfNode, signal: AbortSignal): Promise<Blob> {
  if (phone && size > MOST_ON_PHONE) {
    throw new Problem(phone.words.tooLarge, 413);
  }
  const response = await send("GET /v1/files/{hash}", { path: { hash }, signal, space });
  return new Blob([await response.blob()], { type });
}

/** Returns a size as people read it: `1.5 MB`. */
export function sizeText(bytes: number): string {
  const units = ["B", "kB", "MB", "GB"];
  const step = Math.min(units.length - 1, Math.floor(Math.log10(Math.max(1, bytes)) / 3));
  return `${Number((bytes / 1000 ** step).toPrecision(2))} ${units[step]}`;
}
