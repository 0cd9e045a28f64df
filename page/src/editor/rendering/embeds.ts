// Fetches what a text embeds, so that it can be rendered without waiting.

import { Text } from "@codemirror/state";
import type { Tree } from "@lezer/common";
import { type NodeRef, referenceTo, type VaultNode } from "../../api/space.ts";
import { loadPart } from "../../shell/loading.ts";
import { printedCanvas } from "../../viewers/canvas_viewer.ts";
import { drawDiagram } from "../../viewers/diagrams.ts";
import { element } from "../../viewers/elements.ts";
import { parseCanvas } from "../../viewers/json_canvas.ts";
import { pictureOfPage } from "../../viewers/pdf_viewer.ts";
import { addressOfPicture, contentOf, fileOf, viewerFor, waysToShow } from "../file.ts";
import { loadHtml } from "../html/html_block.ts";
import { parser } from "../markdown_language.ts";
import { dataPicture } from "../preview/addresses.ts";
import { loadLanguage } from "../preview/code_languages.ts";
import {
  DEEPEST,
  embeddedText,
  labelOf,
  nodeCalled,
  onTheirWay,
  whenMissing,
} from "../preview/embedded.ts";
import { embedOf } from "../preview/inline.ts";
import { partsOf } from "../preview/targets.ts";
import { loadFormulas } from "../preview/widgets.ts";
import { diagramOf, sourceOf } from "../sources.ts";

export interface EmbeddedPicture {
  /** It is loaded, so a copy of it is there at once. */
  image: HTMLImageElement;
}

/** A note, or a canvas with a text for each card. */
export interface EmbeddedNote {
  node: VaultNode;
  /** `KEY#place` */
  place: string;
  texts: string[];
  draw(render: (text: string) => Node): Node;
}

export class Embeds {
  formulas: Awaited<ReturnType<typeof loadFormulas>> | null = null;
  html: Awaited<ReturnType<typeof loadHtml>> | null = null;
  /** By their sources. Null if one cannot be drawn. */
  readonly diagrams = new Map<string, HTMLImageElement | null>();
  /** By the reference of the note and the target. Null if there is nothing to show. */
  readonly #found = new Map<string, EmbeddedPicture | EmbeddedNote | null>();
  readonly #outdated = new Set<string>();
  readonly #contents = new Map<string, Blob>();
  #bytes = 0;

  /** Pictures are released when `signal` ends. */
  constructor(private readonly signal: AbortSignal) {}

  get(from: NodeRef, target: string): EmbeddedPicture | EmbeddedNote | null {
    return this.#found.get(`${referenceTo(from)}\n${target}`) ?? null;
  }

  /** Returns the file of a picture by the address of its element. */
  contentAt(address: string): Blob {
    return this.#contents.get(address) ?? new Blob();
  }

  /** Lets the next `load` fetch all but the pictures again. Until then the former texts are printed. */
  expireTexts(): void {
    for (const [name, found] of this.#found) {
      if (found === null || "texts" in found) {
        this.#outdated.add(name);
      }
    }
  }

  /** Keeps only the pictures: the rest can change. */
  forgetTexts(): void {
    this.expireTexts();
    for (const name of this.#outdated) {
      this.#found.delete(name);
    }
  }

  forgetAll(): void {
    this.#found.clear();
    this.#bytes = 0;
  }

  /** Fetches what is missing, and pictures until they hold `mostBytes`. Throws a `Problem`. */
  async load(from: NodeRef, tree: Tree, doc: Text, mostBytes: number, depth = 1): Promise<void> {
    const { targets, languages, html, diagrams, hasFormula } = needsOf(tree, doc);
    await Promise.all([...languages].map(loadLanguage));
    if (hasFormula) {
      this.formulas ??= await loadPart(loadFormulas);
    }
    for (const source of html) {
      this.html ??= await loadPart(loadHtml);
      this.html.htmlOf(source, {
        link: () => element("span"),
        embed({ target }) {
          targets.add(target);
          return "";
        },
      });
    }
    const drawing = [...diagrams].map(async (source) => {
      if (!this.diagrams.get(source)) {
        this.diagrams.set(source, await drawDiagram(source, false, this.signal).catch(unreadable));
      }
    });
    await Promise.all(drawing);
    for (const target of targets) {
      const name = `${referenceTo(from)}\n${target}`;
      if (this.#bytes < mostBytes && (this.#outdated.delete(name) || !this.#found.has(name))) {
        this.#found.set(name, await this.#fetch(from, target).catch(whenMissing));
      }
      const found = this.#found.get(name);
      if (found && "texts" in found && depth <= DEEPEST) {
        for (const text of found.texts) {
          const inner = Text.of(text.split("\n"));
          await this.load(found.node, parser.parse(text), inner, mostBytes, depth + 1);
        }
      }
    }
  }

  async #fetch(from: NodeRef, target: string): Promise<EmbeddedPicture | EmbeddedNote | null> {
    const { signal } = this;
    const [name, at] = partsOf(target);
    const pasted = dataPicture(target) ?? onTheirWay.get(name);
    if (pasted !== undefined) {
      return this.#picture(labelOf(name), pasted);
    }
    const node = await nodeCalled(name, from, signal);
    const file = node && fileOf(node);
    if (node === null || file === null) {
      const text = node?.body ? await embeddedText(node, at, signal) : null;
      return node && text !== null
        ? { node, place: referenceTo(node) + at, texts: [text], draw: (render) => render(text) }
        : null;
    }
    const viewer = viewerFor(node);
    if (viewer === null && waysToShow(file.type) !== "picture") {
      return null;
    }
    const content = await contentOf(file, signal);
    if (viewer === "canvas") {
      return embeddedCanvas(node, at, content).catch(unreadable);
    }
    if (viewer === "pdf") {
      this.#bytes += content.size;
      const page = await pictureOfPage(content, at).catch(unreadable);
      return page && this.#picture(node.label + at, page);
    }
    return this.#picture(node.label, content);
  }

  async #picture(alt: string, content: Blob): Promise<EmbeddedPicture | null> {
    const src = await addressOfPicture(content).catch(unreadable);
    if (src === null) {
      return null;
    }
    const image = Object.assign(new Image(), { alt, src });
    this.signal.addEventListener("abort", () => URL.revokeObjectURL(image.src));
    this.#contents.set(image.src, content);
    this.#bytes += content.size;
    return new Promise((resolve) => {
      image.onload = () => resolve({ image });
      image.onerror = () => resolve(null);
    });
  }
}

async function embeddedCanvas(node: VaultNode, at: string, content: Blob): Promise<EmbeddedNote> {
  const canvas = parseCanvas(await content.text());
  const texts = canvas.cards.map(({ text }) => text);
  return {
    node,
    place: referenceTo(node) + at,
    texts,
    draw: (render) => printedCanvas(canvas, render),
  };
}

/** Paper gets its name or its source. The editor says what is wrong with it. */
function unreadable(): null {
  return null;
}

function needsOf(tree: Tree, doc: Text) {
  const needs = {
    targets: new Set<string>(),
    languages: new Set<string>(),
    html: new Set<string>(),
    diagrams: new Set<string>(),
    hasFormula: false,
  };
  tree.iterate({
    enter(each) {
      const embed =
        /^(?:Embedded|Image|HTMLTag|HTMLElement)$/.test(each.name) && embedOf(each.node, doc);
      const diagram = each.name === "FencedCode" && diagramOf(each.node, doc);
      if (diagram) {
        needs.diagrams.add(diagram);
      } else if (each.name === "HTMLBlock") {
        needs.html.add(sourceOf(each.node, doc));
      } else if (embed) {
        needs.targets.add(embed.target);
      } else if (each.name === "CodeInfo") {
        needs.languages.add(doc.sliceString(each.from, each.to));
      }
      needs.hasFormula ||= each.name.startsWith("Formula");
    },
  });
  return needs;
}
