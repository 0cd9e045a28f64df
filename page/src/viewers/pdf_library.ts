// PDF.js, which is loaded when a PDF is shown. Importing the app's modules here would split those of its start.

export { default as workerAddress } from "worker:./pdf_worker.ts";
export { getDocument, PDFWorker, TextLayer } from "pdfjs-dist/legacy/build/pdf.mjs";

/** Character maps and symbol fonts come as modules: a phone's content policy lets it fetch nothing. */
export class BundledData {
  async fetch({ kind, filename }: { kind: string; filename: string }): Promise<Uint8Array> {
    const files = await (kind === "cMapUrl" ? import("pdf:cmaps") : import("pdf:standard_fonts"));
    const content = files.default[filename];
    if (content === undefined) {
      throw new Error(`${filename} is not bundled.`);
    }
    return Uint8Array.from(atob(content), (each) => each.charCodeAt(0));
  }
}
