// Draws Mermaid diagrams as pictures.
//
// Mermaid needs `innerHTML` and inline styles, which the app's content policy refuses. So it runs in a sandboxed
// frame without an origin or a network, and what comes back is treated as any SVG from a stranger.

import address from "sandbox:./mermaid_sandbox.ts";
import { element, withAttributes } from "./elements.ts";
import { addressOfSvg } from "./svg.ts";
import { words } from "./texts.ts";

export interface DiagramRequest {
  source: string;
  isDark: boolean;
}

export type DiagramAnswer = { svg: string; description: string } | { error: string };

/** A frame reports `load` for an error page, too. Only its silence tells. */
const SILENCE_MS = 10_000;

let sandbox: Promise<Window> | null = null;
let queue: Promise<unknown> = Promise.resolve();

/** Throws an error for people to read. Mermaid has one configuration, so diagrams take turns. */
export function drawDiagram(
  source: string,
  isDark: boolean,
  signal: AbortSignal,
): Promise<HTMLImageElement> {
  sandbox ??= startSandbox();
  const drawn = Promise.all([sandbox, queue]).then(async ([frame]) => {
    signal.throwIfAborted();
    const answer = await askSandbox(frame, { source, isDark });
    if ("error" in answer) {
      throw new Error(words.badDiagram(answer.error));
    }
    const src = await addressOfSvg(new Blob([answer.svg]));
    const image = Object.assign(new Image(), { src, alt: words.diagram(answer.description) });
    await image.decode();
    return image;
  });
  queue = drawn.catch(() => undefined); // its caller has the error
  return drawn;
}

function askSandbox(frame: Window, request: DiagramRequest): Promise<DiagramAnswer> {
  const { port1, port2 } = new MessageChannel();
  frame.postMessage(request, "*", [port2]);
  return new Promise((resolve) => {
    port1.onmessage = ({ data }) => {
      port1.close();
      resolve(data);
    };
  });
}

function startSandbox(): Promise<Window> {
  const frame = withAttributes(element("iframe"), {
    sandbox: "allow-scripts",
    src: new URL(address, import.meta.url).href,
    "aria-hidden": "true",
    // Mermaid measures text, which needs a layout.
    style: "position: fixed; top: 0; right: 0; width: 1000px; visibility: hidden",
  });
  return new Promise((resolve, reject) => {
    const waiting = new AbortController();
    const onMessage = ({ source }: MessageEvent) => {
      if (source !== null && source === frame.contentWindow) {
        waiting.abort();
        resolve(source);
      }
    };
    const giveUp = () => {
      if (!waiting.signal.aborted) {
        waiting.abort();
        frame.remove();
        sandbox = null;
        reject(new Error(words.diagramsNotLoaded));
      }
    };
    addEventListener("message", onMessage, { signal: waiting.signal });
    frame.onload = () => setTimeout(giveUp, SILENCE_MS);
    document.body.append(frame);
  });
}
