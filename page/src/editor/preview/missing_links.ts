// Links get their addresses, and those to notes that do not exist look different.
// The daemon is asked as it is for a click.
//
// A style sheet marks them, so it reaches the links in tables and HTML too, and redraws no line.

import { EditorView, ViewPlugin } from "@codemirror/view";
import { meantBy } from "../../actions/linking.ts";
import { Problem } from "../../api/client.ts";
import { afterEvents } from "../../api/events.ts";
import { paced } from "../../api/pace.ts";
import { isSameNode, type NodeRef } from "../../api/space.ts";
import { adopt } from "../look.ts";
import { addressOfLink } from "./link_addresses.ts";
import { note } from "./state.ts";
import { partsOf } from "./targets.ts";

const PAUSE_MS = 300;
const ANCHORS = "a[data-target]";
const LINKS = ".link[role=link]:not([data-web])";
const LOOK = "color: var(--faint); text-decoration: underline dashed var(--faint) 1px;";

let editors = 0;

class MissingLinks {
  readonly id = String(++editors);
  readonly #sheet = new CSSStyleSheet();
  readonly #missing = new Set<string>();
  /** The note that each target means. */
  readonly #meant = new Map<string, NodeRef | null>();
  /** The addresses of the targets, which take a hash to make. */
  readonly #addresses = new Map<string, string>();
  /** The targets whose answers still hold. */
  readonly #checked = new Set<string>();
  #checking = Promise.resolve();
  readonly #pace = paced(() => {
    this.#checking = this.#checking.then(() => this.#check());
  });
  readonly #observer = new MutationObserver((records) => {
    clearTimeout(this.#timer);
    if (records.some(({ attributeName }) => attributeName !== "href")) {
      this.#address();
      this.#pace.want();
    } else {
      // Debounce: the next keystroke would remove the addresses again.
      this.#addressInUse();
      this.#timer = setTimeout(() => this.#address(), PAUSE_MS);
    }
  });
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #addressInUse = () => this.#address(`${ANCHORS}:is(:hover, :focus)`);
  readonly #stopEvents: () => void;

  constructor(private readonly view: EditorView) {
    const own = view.state.facet(note);
    const watched = {
      subtree: true,
      childList: true,
      attributeFilter: ["role", "data-target", "href"],
    };
    this.#observer.observe(view.contentDOM, watched);
    this.#stopEvents = afterEvents(
      (event) => event.type.startsWith("node.") && !isSameNode(own, event),
      () => this.#checkAgain(),
    );
    view.contentDOM.addEventListener("pointerover", this.#addressInUse);
    queueMicrotask(() => this.#address());
  }

  destroy(): void {
    const { root, contentDOM } = this.view;
    this.#observer.disconnect();
    clearTimeout(this.#timer);
    contentDOM.removeEventListener("pointerover", this.#addressInUse);
    this.#stopEvents();
    this.#pace.end();
    root.adoptedStyleSheets = root.adoptedStyleSheets.filter((each) => each !== this.#sheet);
  }

  /** CodeMirror removes attributes that are not its own when it draws, so they are set again. */
  #address(selector = ANCHORS): void {
    const { dom, state, compositionStarted } = this.view;
    for (const link of compositionStarted ? [] : dom.querySelectorAll<HTMLElement>(selector)) {
      const address = link.role === "link" ? this.addressOf(link, state.facet(note)) : null;
      if (link.getAttribute("href") !== address && link.closest(".cm-editor") === dom) {
        address === null ? link.removeAttribute("href") : link.setAttribute("href", address);
      }
    }
  }

  addressOf({ dataset }: HTMLElement, from: NodeRef): string {
    const target = dataset.target ?? "";
    const address =
      this.#addresses.get(target) ??
      addressOfLink({ target, isWeb: "web" in dataset }, from, this.#meant.get(target));
    this.#addresses.set(target, address);
    return address;
  }

  #checkAgain(): void {
    this.#checked.clear();
    this.#pace.want();
  }

  /** One request at a time, so that a page of links holds up nothing else. */
  async #check(): Promise<void> {
    const { dom, state } = this.view;
    for (const link of dom.querySelectorAll(LINKS)) {
      const target = link.getAttribute("data-target") ?? "";
      const isOwn = link.isConnected && link.closest(".cm-editor") === dom;
      if (isOwn && !this.#checked.has(target) && !target.startsWith("tag:")) {
        this.#checked.add(target);
        const meant = await meantBy(partsOf(target)[0], state.facet(note)).catch(unknown);
        if (
          meant !== undefined &&
          JSON.stringify(meant) !== JSON.stringify(this.#meant.get(target))
        ) {
          this.#meant.set(target, meant);
          this.#addresses.delete(target);
          this.#address();
        }
        if (
          meant !== undefined &&
          dom.isConnected &&
          (meant === null) !== this.#missing.has(target)
        ) {
          this.#missing[meant === null ? "add" : "delete"](target);
          this.#paint();
        }
      }
    }
  }

  #paint(): void {
    const editor = `[data-editor="${this.id}"]`;
    const targets = [...this.#missing].map((each) => `[data-target="${CSS.escape(each)}"]`);
    this.#sheet.replaceSync(`${editor} .link:is(${targets}):not(${editor} .cm-editor *) {${LOOK}}`);
    adopt(this.view.root, this.#sheet);
  }
}

/** Without an answer a link keeps its look. When the daemon is back, all are checked again. */
function unknown(error: unknown): undefined {
  if (!(error instanceof Problem)) {
    throw error;
  }
}

export const missingLinks = ViewPlugin.fromClass(MissingLinks, {
  provide: (plugin) =>
    EditorView.editorAttributes.of((view) => ({ "data-editor": view.plugin(plugin)?.id ?? "" })),
});
