// Opens a PDF with PDF.js and draws its pages. Its scripts, forms and links are never activated.

import type { PDFDocumentProxy, PDFPageProxy } from "pdfjs-dist/legacy/build/pdf.mjs";
import { loadPart, PartNotLoaded } from "../shell/loading.ts";
import { ownScript } from "../shell/own_worker.ts";
import { element } from "./elements.ts";
import { words } from "./texts.ts";

const MOST_PIXELS = 2 ** 23; // phones refuse much larger canvases

export const loadPdfJs = () => loadPart(() => import("./pdf_library.ts"));

/** It stays open until `signal` ends. Throws an error for people to read. */
export async function openPdf(content: Blob, signal: AbortSignal): Promise<PDFDocumentProxy> {
  const { BundledData, getDocument, PDFWorker, workerAddress } = await loadPdfJs();
  const data = await content.arrayBuffer();
  signal.throwIfAborted();
  const port = new Worker(ownScript(workerAddress), { type: "module" });
  const task = getDocument({
    data,
    worker: PDFWorker.create({ port, verbosity: 0 }),
    BinaryDataFactory: BundledData,
    useWasm: false, // the content policy refuses it
    verbosity: 0,
  });
  signal.addEventListener("abort", () => task.destroy().finally(() => port.terminate()));
  return new Promise((resolve, reject) => {
    port.onerror = (event) => reject(new PartNotLoaded(event));
    task.promise.then(resolve, (cause: Error) =>
      reject(
        new Error(cause.name === "PasswordException" ? words.lockedPdf : words.badPdf, { cause }),
      ),
    );
  });
}

/** `pixels` is the width that is wanted. */
export async function drawPage(page: PDFPageProxy, pixels: number): Promise<HTMLCanvasElement> {
  const { width, height } = page.getViewport({ scale: 1 });
  const scale = Math.min(pixels / width, Math.sqrt(MOST_PIXELS / (width * height)));
  const canvas = Object.assign(element("canvas"), { width: width * scale, height: height * scale });
  await page.render({ canvas, viewport: page.getViewport({ scale }) }).promise;
  page.cleanup();
  return canvas;
}
