// Turns the Markdown of labels into what is drawn, and fetches their formulas and pictures.

import type { Text } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";
import { signal } from "@preact/signals";
import type { NodeRef } from "../../api/space.ts";
import { characterOf } from "../../editor/entities.ts";
import { adopt } from "../../editor/look.ts";
import { parser } from "../../editor/markdown_language.ts";
import type { Span } from "../../editor/places.ts";
import type { Embed } from "../../editor/preview/addresses.ts";
import { labelOf } from "../../editor/preview/embedded.ts";
import { embedOf, styleOf } from "../../editor/preview/inline.ts";
import { Embeds } from "../../editor/rendering/embeds.ts";
import { element } from "../../viewers/elements.ts";
import type { Inset, Markup, Run } from "../rich_lines.ts";
import { LABEL_FONT } from "../sizes.ts";
import type { Tree } from "../tree.ts";
import { docOf } from "./rewriting.ts";

export const TASK = /^\[([^[\]])\](?: +|$)/;
const MARKUP = /[[*_`~=$<&\\#%@]|:\/\/|www\./;
/** After it, a label is read as words, not as the start of a block. */
const LEAD = "x ";
const PICTURE = { width: 200, height: 140, mostBytes: 64 * 1024 * 1024 };
const SYNONYMS: Record<string, string> = { b: "strong", i: "em", s: "del", kbd: "code" };
const ITALIC = `italic 16px ${LABEL_FONT}`;

type Part = Run | Inset;

export class Labels {
  /** Grows when labels look different, because something has arrived. */
  readonly #version = signal(0);
  readonly #known = new Map<string, Markup>();
  readonly #requested = new Set<string>();
  readonly #embeds: Embeds;
  #loading: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly note: NodeRef,
    private readonly isDendron: boolean,
    until: AbortSignal,
  ) {
    this.#embeds = new Embeds(until);
  }

  /** Returns undefined for plain words. */
  markupOf(label: string): Markup | undefined {
    void this.#version.value;
    if (!this.#known.has(label) && MARKUP.test(label)) {
      const parse = () => this.#parse(label);
      let parts: Part[] | undefined;
      this.#known.set(label, {
        get parts() {
          parts ??= parse();
          return parts;
        },
      });
    }
    return this.#known.get(label);
  }

  /** Fetches what folded topics need, too. */
  loadAll({ topics }: Tree): Promise<unknown> {
    for (const { markup } of topics.values()) {
      void markup?.parts;
    }
    return this.#loading;
  }

  #parse(label: string): Part[] {
    const [box = "", tick] = TASK.exec(label) ?? [];
    const doc = docOf(LEAD + label.slice(box.length).replace(/[\s\p{Cc}]+/gu, " "));
    const tree = parser.parse(doc.toString());
    const style = { styles: /x/i.test(tick ?? "") ? ["del"] : [] };
    const span = { from: LEAD.length, to: doc.length };
    const parts = this.#within(tree.topNode.firstChild as SyntaxNode, span, doc, style);
    const isItalic = parts.some((part) => "text" in part && part.styles.includes("em"));
    const lacksFont = isItalic && !document.fonts.check(ITALIC);
    if ((lacksFont || /\$|!\[|<img/.test(label)) && !this.#requested.has(label)) {
      this.#request(label, async () => {
        await (lacksFont && document.fonts.load(ITALIC));
        await this.#embeds.load(this.note, tree, doc, PICTURE.mostBytes, Number.POSITIVE_INFINITY);
      });
    }
    return tick === undefined ? parts : [{ isDone: tick !== " ", width: 21, height: 15 }, ...parts];
  }

  /** The map is laid out again only once, after the last request. */
  #request(label: string, load: () => Promise<void>): void {
    this.#requested.add(label);
    const loading = this.#loading
      .then(load)
      .catch(() => undefined) // its name or its source stays
      .then(() => {
        this.#known.delete(label);
        this.#version.value += Number(this.#loading === loading);
      });
    this.#loading = loading;
  }

  #within(node: SyntaxNode, { from, to }: Span, doc: Text, style: Omit<Run, "text">): Part[] {
    const parts: Part[] = [];
    let at = from;
    for (let child = node.firstChild; child !== null; child = child.nextSibling) {
      if (child.from >= at && child.to <= to) {
        parts.push(
          { ...style, text: doc.sliceString(at, child.from) },
          ...this.#of(child, doc, style),
        );
        at = child.to;
      }
    }
    return [...parts, { ...style, text: doc.sliceString(at, to) }].filter(
      (part) => !("text" in part) || part.text !== "",
    );
  }

  #of(node: SyntaxNode, doc: Text, outer: Omit<Run, "text">): Part[] {
    const written = doc.sliceString(node.from, node.to);
    const embed = embedOf(node, doc);
    if (embed !== null) {
      const link = { target: embed.target, isWeb: false };
      return [this.#picture(embed) ?? { text: labelOf(embed.target), styles: ["link"], link }];
    }
    if (node.name === "Formula") {
      return [this.#formula(written) ?? { text: written, styles: ["code"] }];
    }
    if (/^<br ?\/?>$/i.test(written)) {
      return [{ text: " ", styles: ["break"] }];
    }
    if (node.name === "Entity") {
      return [{ ...outer, text: characterOf(written) ?? written }];
    }
    const style = styleOf(node, doc, this.isDendron);
    if (style === null) {
      return this.#within(node, node, doc, outer);
    }
    const { "data-target": target, "data-web": web } = style.attributes ?? {};
    const name =
      style.tagName === "span" ? style.class : (SYNONYMS[style.tagName] ?? style.tagName);
    const link = target === undefined ? outer.link : { target, isWeb: web !== undefined };
    return this.#within(node, style, doc, {
      styles: name ? [...outer.styles, name] : outer.styles,
      link,
    });
  }

  #picture({ target, width: wanted }: Embed): Inset | null {
    const found = this.#embeds.get(this.note, target);
    if (found === null || !("image" in found)) {
      return null;
    }
    const [width, height] = [
      found.image.width || PICTURE.width,
      found.image.height || PICTURE.height,
    ];
    const scale = Math.min(
      (wanted ?? width) / width,
      PICTURE.width / width,
      PICTURE.height / height,
    );
    return {
      picture: found.image,
      width: Math.ceil(scale * width),
      height: Math.ceil(scale * height),
    };
  }

  #formula(written: string): Inset | null {
    const { formulas } = this.#embeds;
    if (formulas === null) {
      return null;
    }
    const formula = element("div", "mind-map-formula");
    try {
      formula.append(
        formulas.formulaOf(written.replace(/^\$\$?|\$\$?$/g, ""), written.startsWith("$$")),
      );
    } catch {
      return null; // it is no TeX
    }
    adopt(document, formulas.sheet);
    const { width, height } = document.body.appendChild(formula).getBoundingClientRect();
    formula.remove();
    return { formula, width: Math.ceil(width), height: Math.ceil(height) };
  }
}
