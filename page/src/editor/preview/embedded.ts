// A picture, a file or another note in the middle of a text.

import { type Extension, EditorState, Facet } from "@codemirror/state";
import { EditorView, WidgetType } from "@codemirror/view";
import { ask } from "../../api/client.ts";
import { afterEvents } from "../../api/events.ts";
import type { NodeDocument } from "../../api/schema.ts";
import { changesEdges } from "../../api/use_answer.ts";
import { nameOf } from "../../shell/reading.ts";
import { decoded } from "../../shell/route.ts";
import { ATTACHMENT, addressOfFile, fileCalled, fileOf, large, pictureOf, shownInText, waysToShow } from "../../thought/file.ts";
import { meantBy } from "../../thought/linking.ts";
import { isDendron } from "../dendron.ts";
import { directionOf } from "../direction.ts";
import { placeIn } from "../places.ts";
import { words } from "../texts.ts";
import { note } from "./state.ts";
import { leadingTo, partsOf } from "./targets.ts";
import { element, withAttributes } from "./widgets.ts";

const MOST_FILES = 200;
export const DEEPEST = 2;

/** How an embedded text is shown: as the text around it. */
export const embeddedLook = Facet.define<() => Extension>();

/** Pictures that were pasted and are not stored yet, by their names. */
export const onTheirWay = new Map<string, File>();

/** How to end what each of them still does. */
const endings = new WeakMap<HTMLElement, AbortController>();

/** Until it is found, and where it would show itself again, it is a link. */
export class Embedded extends WidgetType {
  constructor(
    private readonly target: string,
    /** In pixels; null for as wide as there is room. */
    private readonly width: number | null,
  ) {
    super();
  }

  override eq(other: Embedded): boolean {
    return other.target === this.target && other.width === this.width;
  }

  toDOM(view: EditorView): HTMLElement {
    const place = element("span", "embedded", this.#link(decoded(this.target)));
    const ending = new AbortController();
    const { signal } = ending;
    endings.set(place, ending);
    const fill = async () => {
      const shown = await this.#content(view, signal).catch(() => null); // its name stays
      if (shown !== null && !signal.aborted) {
        stop();
        place.replaceChildren(shown);
        view.requestMeasure(); // the lines below stand elsewhere now
      }
    };
    const stop = afterEvents(changesEdges(view.state.facet(note).key), fill); // it may come later
    signal.addEventListener("abort", stop);
    void fill();
    return place;
  }

  override destroy(place: HTMLElement): void {
    endings.get(place)?.abort();
  }

  #link(text: string): HTMLElement {
    return withAttributes(element("span", "link", text), leadingTo({ target: this.target, isWeb: false }));
  }

  async #content(view: EditorView, signal: AbortSignal): Promise<HTMLElement | null> {
    const { key } = view.state.facet(note);
    const [name, at] = partsOf(this.target);
    const pasted = onTheirWay.get(name);
    if (pasted !== undefined) {
      return this.#picture(name, URL.createObjectURL(pasted), key, signal);
    }
    const node = await nodeCalled(name, key, signal);
    const file = node && fileOf(node);
    if (node === null || file === null) {
      return node?.body ? this.#note(node, at, view, signal) : null;
    }
    const way = waysToShow(file.type);
    if (way === "picture") {
      return this.#picture(node.label, await pictureOf(file, signal), key, signal, node);
    }
    const played = way === "name" ? null : element(way === "sound" ? "audio" : "video");
    return played && Object.assign(played, { src: await addressOfFile(file), controls: true, preload: "metadata" });
  }

  async #picture(alt: string, src: string, from: string, signal: AbortSignal, known?: NodeDocument): Promise<HTMLElement> {
    const image = Object.assign(element("img"), { alt, src }, this.width === null ? {} : { width: this.width });
    await image.decode().finally(() => URL.revokeObjectURL(src));
    shownInText.value = new Set([...shownInText.value, known?.key ?? alt]);
    const button = Object.assign(element("button", "picture", image), { type: "button" });
    button.onclick = async () => {
      large.value = known ?? (await nodeCalled(alt, from, signal).catch(() => null));
    };
    return button;
  }

  async #note(node: NodeDocument, at: string, view: EditorView, signal: AbortSignal): Promise<HTMLElement | null> {
    const outer = view.state.facet(note);
    const before = outer.within.length === 0 ? [outer.key] : outer.within;
    if (before.includes(node.key + at) || before.length > DEEPEST) {
      return null;
    }
    const text = await embeddedText(node, at, signal);
    if (text === null || signal.aborted) {
      return null;
    }
    const parent = element("div", "embedded-note", withAttributes(element("div", "embedded-name", this.#link(nameOf(node))), { dir: "auto" }));
    const extensions = [
      note.of({ key: node.key, title: () => node.label, within: [...before, node.key + at], isDendron: isDendron(node) }),
      EditorState.readOnly.of(true),
      EditorView.editable.of(false),
      EditorView.contentAttributes.of({ "aria-label": words.embedded(nameOf(node)), dir: directionOf(text) ?? "ltr" }),
      view.state.facet(embeddedLook).map((look) => look()),
    ];
    const inner = new EditorView({ doc: text, extensions, parent, root: view.root as ShadowRoot });
    signal.addEventListener("abort", () => inner.destroy());
    return parent;
  }
}

/** Returns the text of a note, or that of a place in it; null if it has no such place. */
export async function embeddedText({ key }: NodeDocument, at: string, signal: AbortSignal): Promise<string | null> {
  const text = await ask("GET /v1/nodes/{key}/body", { path: { key }, signal });
  const part = at === "" ? { from: 0, end: text.length } : placeIn(text, at);
  return part && text.slice(part.from, part.end).trim();
}

export async function nodeCalled(name: string, from: string, signal: AbortSignal): Promise<NodeDocument | null> {
  const query = { type: ATTACHMENT, direction: "out", limit: MOST_FILES } as const;
  const { items } = await ask("GET /v1/nodes/{key}/neighbours", { path: { key: from }, query, signal });
  const attached = name === "" ? undefined : fileCalled(decoded(name), items.map((each) => each.node));
  if (attached !== undefined) {
    return attached;
  }
  const key = name === "" ? from : await meantBy(name, from);
  return key === null ? null : ask("GET /v1/nodes/{key}", { path: { key }, signal });
}
