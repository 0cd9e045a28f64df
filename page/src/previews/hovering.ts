// Decides when a link shows its preview. What shows it is loaded at the first one.

import { loadPart } from "../shell/loading.ts";
import { place } from "../shell/route.ts";

const OPENING_MS = 500;
/** Time to move the pointer from the link into its preview. */
const CLOSING_MS = 250;
const LINKS =
  ":is(a, [role=link])[data-target]:not([data-web], [data-target^='tag:']), .panel a[href^='#/t/']";

/** The link or preview that is pointed at, or that has the focus. */
let current: HTMLElement | null = null;
let showing = new AbortController();
let timer: ReturnType<typeof setTimeout> | undefined;

export function followHovering(): void {
  const options = { capture: true, passive: true };
  // Not `pointerover`: that also comes when a link appears below a resting pointer.
  addEventListener("pointermove", onPointer, options);
  addEventListener("keyup", onTab, options);
  addEventListener("keydown", onKey, { capture: true });
  for (const type of ["pointerdown", "wheel"]) {
    addEventListener(type, (event) => isInPreview(event) || close(), options);
  }
  place.subscribe(close);
}

function onPointer(event: PointerEvent): void {
  if (event.pointerType !== "mouse" || event.buttons !== 0) {
    return;
  }
  const target = isInPreview(event)
    ? (event.target as HTMLElement).closest<HTMLElement>(".link-preview")
    : linkAt(event);
  if (target !== current) {
    point(target);
  }
}

function onTab(event: KeyboardEvent): void {
  if (event.key === "Tab") {
    point(linkAt(event));
  }
}

function onKey(event: KeyboardEvent): void {
  if (event.key === "Escape" && document.querySelector(".link-preview")) {
    event.preventDefault();
    event.stopPropagation();
  }
  if (!["Control", "Meta", "Shift"].includes(event.key)) {
    close();
  }
}

function point(link: HTMLElement | null): void {
  current = link;
  if (link?.matches(".link-preview")) {
    clearTimeout(timer);
  } else if (link !== null) {
    after(OPENING_MS, () => open(link));
  } else if (document.querySelector(".link-preview")) {
    after(CLOSING_MS, close);
  } else {
    close();
  }
}

function open(link: HTMLElement): void {
  close();
  const { signal } = showing;
  loadPart(() => import("./link_preview.ts"))
    .then(({ showPreview }) => showPreview(link, signal))
    .catch(() => undefined); // nobody asked for it, and a click says what is wrong
}

/** `current` stays, so that a clicked link shows nothing until the pointer comes again. */
function close(): void {
  clearTimeout(timer);
  showing.abort();
  showing = new AbortController();
}

function after(milliseconds: number, work: () => void): void {
  clearTimeout(timer);
  timer = setTimeout(work, milliseconds);
}

function linkAt(event: Event): HTMLElement | null {
  const [target] = event.composedPath();
  return target instanceof Element ? target.closest<HTMLElement>(LINKS) : null;
}

function isInPreview({ target }: Event): boolean {
  return target instanceof Element && target.closest(".link-preview") !== null;
}
