// A picture, a file or another note in the middle of a text.

import { type Extension, Facet } from "@codemirror/state";
import type { EditorView } from "@codemirror/view";
import { ask, Problem } from "../../api/client.ts";
import type { DaemonEvent } from "../../api/event_stream.ts";
import { afterEvents } from "../../api/events.ts";
import { type NodeRef, type VaultNode, referenceTo, located } from "../../api/space.ts";
import { changesEdges, changesNodes, erases, readNode } from "../../api/use_answer.ts";
import { nameOf } from "../../shell/reading.ts";
import { decoded } from "../../shell/route.ts";
import { sharedFolders } from "../../api/spaces.ts";
import { spaceName } from "../../shell/space_names.ts";
import { ATTACHMENT, addressOfFile, addressOfPicture, fileCalled, fileOf, large, pictureOf, shownInText, viewerFor, waysToShow } from "../file.ts";
import { meantBy } from "../../actions/linking.ts";
import { element, withAttributes } from "../../viewers/elements.ts";
import { words } from "../../viewers/texts.ts";
import { placeIn } from "../places.ts";
import { dataPicture, isDataPicture } from "./addresses.ts";
import { nestedText, viewerOf } from "./nested.ts";
import { note } from "./state.ts";
import { leadingTo, partsOf } from "./targets.ts";
import { AbortableWidget } from "./widgets.ts";

const MOST_FILES = 200;
export const DEEPEST = 2;

/** How an embedded text is shown: as the text around it. */
export const embeddedLook = Facet.define<() => Extension>();

/** Pictures that were pasted and are not stored yet, by their names. */
export const onTheirWay = new Map<string, File>();

/** Returns what stands for a target that is not shown. */
export function labelOf(target: string): string {
  return isDataPicture(target) ? words.picture : decoded(target);
}

/** What an embed names; `text` is null for a file, and for a note without that place. */
interface Found {
  node: VaultNode;
  text: string | null;
}

/** It follows the changes of what it shows. Until that is found, and where it would show itself again, it is a link. */
export class Embedded extends AbortableWidget {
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

  draw(view: EditorView, signal: AbortSignal): HTMLElement {
    const label = labelOf(this.target);
    const place = withAttributes(element("span", "embedded", isDataPicture(this.target) ? label : this.#link(label)), { "aria-busy": "true" });
    const name = place.firstChild as Node;
    const from = view.state.facet(note);
    let shown: { found: Found | null; drawing: AbortController } | null = null;
    const fill = async () => {
      const found = await this.#find(from, signal).catch(whenMissing);
      if (shown !== null && versionOf(shown.found) === versionOf(found)) {
        return;
      }
      const drawing = new AbortController();
      const content = await this.#content(found, view, AbortSignal.any([signal, drawing.signal])).catch(() => null);
      if (!signal.aborted) {
        shown?.drawing.abort();
        shown = content && { found, drawing };
        place.replaceChildren(content ?? name);
        view.requestMeasure(); // the lines below stand elsewhere now
      }
    };
    let filling = Promise.resolve();
    const queue = () => {
      // While the daemon is away, what is shown stays.
      filling = filling.then(fill).catch(() => undefined).finally(() => place.removeAttribute("aria-busy"));
    };
    const concerns = (event: DaemonEvent) => changesEdges(from.key)(event) || erases(event) || (!!shown?.found && changesNodes(shown.found.node.key)(event));
    signal.addEventListener("abort", afterEvents(concerns, queue));
    queue();
    return place;
  }

  #link(text: string): HTMLElement {
    return withAttributes(element("a", "link", text), leadingTo({ target: this.target, isWeb: false }));
  }

  /** Returns what is embedded; null if nothing has the name, or if the picture is not stored. */
  async #find(from: NodeRef, signal: AbortSignal): Promise<Found | null> {
    const [name, at] = partsOf(this.target);
    const node = isDataPicture(this.target) || onTheirWay.has(name) ? null : await nodeCalled(name, from, signal);
    const text = node?.body && !fileOf(node) ? await embeddedText(node, at, signal) : null;
    return node && { node, text };
  }

  async #content(found: Found | null, view: EditorView, signal: AbortSignal): Promise<HTMLElement | null> {
    const from = view.state.facet(note);
    const inText = dataPicture(this.target);
    if (inText !== null) {
      return element("span", "picture", await this.#image(words.picture, await addressOfPicture(inText)));
    }
    const [name, at] = partsOf(this.target);
    const pasted = onTheirWay.get(name);
    if (pasted !== undefined) {
      return this.#picture(name, await addressOfPicture(pasted), from, signal);
    }
    if (found === null) {
      return null;
    }
    const { node } = found;
    const file = fileOf(node);
    if (file === null || viewerFor(node) !== null) {
      return this.#note(found, at, view, signal);
    }
    const way = waysToShow(file.type);
    if (way === "picture") {
      return this.#picture(node.label, await pictureOf(file, signal), from, signal, node);
    }
    const played = way === "name" ? null : element(way === "sound" ? "audio" : "video");
    return played && Object.assign(played, { src: await addressOfFile(file), controls: true, preload: "metadata" });
  }

  async #image(alt: string, src: string): Promise<HTMLElement> {
    const image = Object.assign(element("img"), { alt, src }, this.width === null ? {} : { width: this.width });
    await image.decode().finally(() => URL.revokeObjectURL(src));
    return image;
  }

  async #picture(alt: string, src: string, from: NodeRef, signal: AbortSignal, known?: VaultNode): Promise<HTMLElement> {
    const image = await this.#image(alt, src);
    shownInText.value = new Set([...shownInText.value, known ? referenceTo(known) : alt]);
    const button = Object.assign(element("button", "picture", image), { type: "button" });
    button.onclick = async () => {
      large.value = known ?? (await nodeCalled(alt, from, signal).catch(() => null));
    };
    return button;
  }

  async #note({ node, text }: Found, at: string, view: EditorView, signal: AbortSignal): Promise<HTMLElement | null> {
    const outer = view.state.facet(note);
    const before = outer.within.length === 0 ? [referenceTo(outer)] : outer.within;
    const reference = referenceTo(node);
    if (before.includes(reference + at) || before.length > DEEPEST) {
      return null;
    }
    const file = fileOf(node);
    if ((file === null && text === null) || signal.aborted) {
      return null;
    }
    const heading = withAttributes(element("div", "embedded-name", this.#link(nameOf(node))), { dir: "auto" });
    // Other people can read this text than the one around it.
    heading.append(node.space === outer.space ? "" : ` · ${spaceName(node.space)}`);
    const parent = element("div", "embedded-note", heading);
    const look = view.state.facet(embeddedLook).map((each) => each());
    const nesting = { node, within: [...before, reference + at], look, root: view.root as ShadowRoot, signal };
    parent.append(file ? await viewerOf(file, at, nesting) : nestedText(text ?? "", nesting));
    return parent;
  }
}

/** Returns a text that differs when an embed of the node would. */
function versionOf(found: Found | null): string {
  return JSON.stringify(found && [referenceTo(found.node), nameOf(found.node), found.text, fileOf(found.node)?.hash]);
}

/** A file that no device has here is shown by its name. If the daemon is away, nothing is known. */
export function whenMissing(error: unknown): null {
  if (error instanceof Problem && error.status !== 0) {
    return null;
  }
  throw error;
}

/** Returns the text of a note, or that of a place in it; null if it has no such place. */
export async function embeddedText(node: VaultNode, at: string, signal: AbortSignal): Promise<string | null> {
  const text = await ask("GET /v1/nodes/{key}/body", { ...located(node), signal });
  const part = at === "" ? { from: 0, end: text.length } : placeIn(text, at);
  return part && text.slice(part.from, part.end).trim();
}

export async function nodeCalled(name: string, from: NodeRef, signal: AbortSignal): Promise<VaultNode | null> {
  const writer = located(from);
  const query = { type: ATTACHMENT, direction: "out", limit: MOST_FILES } as const;
  const { items } = await ask("GET /v1/nodes/{key}/neighbours", { ...writer, query, signal });
  const attached = name === "" ? undefined : fileCalled(decoded(name), items.map((each) => each.node));
  const own = attached ? { ...attached, space: writer.space } : null;
  if (own !== null && sharedFolders.value.length === 0) {
    return own;
  }
  // In a vault, a nearer file of another space may have the name.
  const meant = await meantBy(name, from).catch((error: unknown) => (own ? null : Promise.reject(error)));
  return meant === null || meant.space === own?.space ? own : readNode(meant, signal);
}
