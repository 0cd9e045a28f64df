// What the build does for Mermaid and PDF.js, so that both work under the app's content policy.

import { createHash } from "node:crypto";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const PDF_JS = fileURLToPath(new URL("node_modules/pdfjs-dist", import.meta.url));

/** The built files that a phone fetches only when a note needs them. */
export const ON_DEMAND = /^(?:pdf|mermaid)_/;

/** @type {Record<string, string[]>} The licences of packages that have them in unusual places. */
export const LICENCE_FILES = {
  "pdfjs-dist": [
    "LICENSE",
    "cmaps/LICENSE",
    "standard_fonts/LICENSE_FOXIT",
    "wasm/LICENSE_JBIG2",
    "wasm/LICENSE_OPENJPEG",
    "wasm/LICENSE_PDFJS_JBIG2",
    "wasm/LICENSE_PDFJS_OPENJPEG",
  ],
};

/**
 * Returns a document for a sandboxed frame, which runs this script and no other, and can fetch nothing.
 * @param {string} code
 */
export function sandboxDocument(code) {
  // After `<!--`, a `<script` in a string would keep the HTML parser from seeing the end tag.
  const script = code.replace(/<(?=script)/gi, "\\x3c");
  const hash = createHash("sha256").update(script).digest("base64");
  const policy = `default-src 'none'; script-src 'sha256-${hash}'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'`;
  return `<!doctype html>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta http-equiv="X-DNS-Prefetch-Control" content="off">
<script type="module">${script}</script>
`;
}

/**
 * Makes `import("pdf:cmaps")` the files of that folder of PDF.js, and puts its image decoders into its worker.
 * @type {import("esbuild").Plugin}
 */
export const pdfData = {
  name: "PDF data",
  setup(build) {
    build.onResolve({ filter: /^pdf:/ }, ({ path }) => ({
      path: path.replace(":", "_"),
      namespace: "pdf",
    }));
    build.onLoad({ filter: /./, namespace: "pdf" }, async ({ path }) => {
      const folder = join(PDF_JS, path.slice("pdf_".length));
      // The system has fonts for text. Those of PDF.js include some under the GPL.
      const names = (await readdir(folder)).filter((name) => /\.bcmap$|Symbol|Dingbats/.test(name));
      const files = names
        .sort()
        .map(async (name) => [name, await readFile(join(folder, name), "base64")]);
      return {
        contents: `export default ${JSON.stringify(Object.fromEntries(await Promise.all(files)))}`,
      };
    });
    build.onLoad({ filter: /pdf\.worker\.mjs$/ }, async ({ path }) => {
      const source = await readFile(path, "utf8");
      const byAddress = /import\([^()]*this\._noWasmFilename\}`\)/;
      if (!byAddress.test(source)) {
        throw new Error(
          "PDF.js loads its decoders differently. Adapt `pdfData` in build_viewers.js.",
        );
      }
      const [jbig2, openjpeg] = ["jbig2", "openjpeg"].map(
        (name) => `import("../../wasm/${name}_nowasm_fallback.js")`,
      );
      const bundled = `(this._noWasmFilename.startsWith("jbig2") ? ${jbig2} : ${openjpeg})`;
      return { contents: source.replace(byAddress, bundled) };
    });
  },
};
