// Fetches what a text embeds, so that it can be rendered without waiting.

import { Text } from "@codemirror/state";
import type { Tree } from "@lezer/common";
import { abilities } from "../../api/abilities.ts";
import { Problem, send } from "../../api/client.ts";
import type { NodeDocument } from "../../api/schema.ts";
import { loadPart } from "../../shell/loading.ts";
import { fileOf, MOST_ON_PHONE, waysToShow } from "../../thought/file.ts";
import { parser } from "../markdown_language.ts";
import { loadLanguage } from "../preview/code_languages.ts";
import { DEEPEST, embeddedText, nodeCalled, onTheirWay } from "../preview/embedded.ts";
import { embedOf } from "../preview/inline.ts";
import { partsOf } from "../preview/targets.ts";
import { loadFormulas } from "../preview/widgets.ts";

export interface EmbeddedPicture {
  /** It is loaded, so a copy of it is there at once. */
  image: HTMLImageElement;
}

export interface EmbeddedNote {
  node: NodeDocument;
  /** `KEY#place` */
  place: string;
  text: string;
}

export class Embeds {
  formulas: Awaited<ReturnType<typeof loadFormulas>> | null = null;
  /** By the key of the note and the target. Null if there is nothing to show. */
  readonly #found = new Map<string, EmbeddedPicture | EmbeddedNote | null>();
  readonly #contents = new Map<string, Blob>();
  #bytes = 0;

  /** Pictures are released when `signal` ends. */
  constructor(private readonly signal: AbortSignal) {}

  get(from: string, target: string): EmbeddedPicture | EmbeddedNote | null {
    return this.#found.get(`${from}\n${target}`) ?? null;
  }

  /** Returns the file of a picture by the address of its element. */
  contentAt(address: string): Blob {
    return this.#contents.get(address) ?? new Blob();
  }

  /** Keeps only the pictures: the rest can change. */
  forgetTexts(): void {
    for (const [name, found] of this.#found) {
      if (found === null || "text" in found) {
        this.#found.delete(name);
      }
    }
  }

  /** Fetches what is missing, and pictures until they hold `mostBytes`. Throws a `Problem`. */
  async load(from: string, tree: Tree, doc: Text, mostBytes: number, depth = 1): Promise<void> {
    const { targets, languages, hasFormula } = needsOf(tree, doc);
    await Promise.all([...languages].map(loadLanguage));
    if (hasFormula) {
      this.formulas ??= await loadPart(loadFormulas);
    }
    for (const target of targets) {
      const name = `${from}\n${target}`;
      if (!this.#found.has(name) && this.#bytes < mostBytes) {
        this.#found.set(name, await this.#fetch(from, target).catch(whenMissing));
      }
      const found = this.#found.get(name);
      if (found && "text" in found && depth <= DEEPEST) {
        const inner = Text.of(found.text.split("\n"));
        await this.load(found.node.key, parser.parse(found.text), inner, mostBytes, depth + 1);
      }
    }
  }

  async #fetch(from: string, target: string): Promise<EmbeddedPicture | EmbeddedNote | null> {
    const { signal } = this;
    const [name, at] = partsOf(target);
    const pasted = onTheirWay.get(name);
    if (pasted !== undefined) {
      return this.#picture(name, pasted);
    }
    const node = await nodeCalled(name, from, signal);
    const file = node && fileOf(node);
    if (node === null || file === null) {
      const text = node?.body ? await embeddedText(node, at, signal) : null;
      return node && text !== null ? { node, place: node.key + at, text } : null;
    }
    const isTooLarge = !abilities.canStreamFiles && file.size > MOST_ON_PHONE;
    if (waysToShow(file.type) !== "picture" || isTooLarge) {
      return null;
    }
    const response = await send("GET /v1/files/{hash}", { path: { hash: file.hash }, signal });
    return this.#picture(node.label, new Blob([await response.blob()], { type: file.type }));
  }

  async #picture(alt: string, content: Blob): Promise<EmbeddedPicture | null> {
    const image = Object.assign(new Image(), { alt, src: URL.createObjectURL(content) });
    this.signal.addEventListener("abort", () => URL.revokeObjectURL(image.src));
    this.#contents.set(image.src, content);
    this.#bytes += content.size;
    return new Promise((resolve) => {
      image.onload = () => resolve({ image });
      image.onerror = () => resolve(null);
    });
  }
}

/** A file that no device has here is shown by its name. If the daemon is away, nothing is known. */
function whenMissing(error: unknown): null {
  if (error instanceof Problem && error.status !== 0) {
    return null;
  }
  throw error;
}

function needsOf(tree: Tree, doc: Text) {
  const needs = { targets: new Set<string>(), languages: new Set<string>(), hasFormula: false };
  tree.iterate({
    enter(each) {
      const embed = /^(?:Embedded|Image)$/.test(each.name) && embedOf(each.node, doc);
      if (embed) {
        needs.targets.add(embed.target);
      } else if (each.name === "CodeInfo") {
        needs.languages.add(doc.sliceString(each.from, each.to));
      }
      needs.hasFormula ||= each.name.startsWith("Formula");
    },
  });
  return needs;
}
