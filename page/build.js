// Builds the page into the folder from which the daemon serves it, and beside it the app for phones
// and the page that a relay serves to guests.
//
// `--watch` builds again whenever a source changes. `--tests` bundles the tests instead,
// because they import styles and JSX, which Node.js does not load.

import { createHash } from "node:crypto";
import { copyFile, mkdir, readFile, readdir, rm, writeFile } from "node:fs/promises";
import { basename, dirname, join, relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import * as esbuild from "esbuild";
import { LICENCE_FILES, ON_DEMAND, pdfData, sandboxDocument } from "./build_viewers.js";

const HERE = dirname(fileURLToPath(import.meta.url));
const SITE = join(HERE, "..", "daemon", "page", "site");
const [APP, OF_APP] = [join(SITE, "phone"), join(HERE, "src", "phone")];
const [GUEST, OF_GUEST] = [join(SITE, "guest"), join(HERE, "src", "guest")];

/** @satisfies {esbuild.BuildOptions} */
const COMMON = {
  absWorkingDir: HERE,
  bundle: true,
  format: "esm",
  target: "es2022",
  // Safari before 27 can resolve an import before a module with a top-level await has run (WebKit bug 242740).
  supported: { "top-level-await": false },
  jsx: "automatic",
  jsxImportSource: "preact",
  logLevel: "warning",
};

/** Returns the module that an entry imports once it has the texts. */
const mainOf = (/** @type {string} */ entry) => entry.replace("entry.ts", "main.tsx");

/**
 * Workers and sandboxes by their paths. They are bundled separately, so the page's metafile lacks their sources.
 * @type {Map<string, { contents: string, inputs: string[] }>}
 */
const bundledApart = new Map();

/**
 * Makes `import url from "worker:./NAME.ts"` the address of a script for a worker,
 * and `"sandbox:./NAME.ts"` that of a document for a sandboxed frame.
 * @type {esbuild.Plugin}
 */
const workers = {
  name: "workers",
  setup(build) {
    build.onResolve({ filter: /^(worker|sandbox):/ }, ({ path, resolveDir }) => ({
      // Its new name tells the daemon what it is.
      path: resolve(resolveDir, path.replace(/^\w+:/, "")).replace(/ts$/, path.startsWith("worker") ? "js" : "html"),
      namespace: "worker",
    }));
    build.onLoad({ filter: /./, namespace: "worker" }, async ({ path }) => {
      let bundled = bundledApart.get(path);
      if (bundled === undefined || process.argv.includes("--watch")) {
        const built = await esbuild.build({
          ...COMMON,
          entryPoints: [path.replace(/\w+$/, "ts")],
          minify: true,
          write: false,
          metafile: true,
          plugins: [pdfData],
        });
        const code = built.outputFiles[0]?.text ?? "";
        bundled = { contents: path.endsWith("html") ? sandboxDocument(code) : code, inputs: Object.keys(built.metafile.inputs) };
        bundledApart.set(path, bundled);
      }
      return { contents: bundled.contents, loader: "file", watchFiles: bundled.inputs.map((each) => join(HERE, each)) };
    });
  },
};

/**
 * Makes `import LANGUAGES from "languages:"` the list of the tables in `src/texts`, such as `de.ts`.
 * `"languages:guest"` lists only their texts for guests, and `"languages:phone"` has those of the phone app.
 * esbuild splits by files, so each export of a table gets a copy of the file, of which it keeps only that.
 * @type {esbuild.Plugin}
 */
const languages = {
  name: "languages",
  setup(build) {
    const resolveDir = join(HERE, "src", "texts");
    build.onResolve({ filter: /^languages:/ }, ({ path }) => ({ path: path.slice("languages:".length) || "all", namespace: "languages" }));
    build.onLoad({ filter: /^(all|guest|phone)$/, namespace: "languages" }, async ({ path }) => {
      const names = (await readdir(resolveDir)).flatMap((file) => /^([a-z]{2})\.ts$/.exec(file)?.[1] ?? []);
      if (path === "phone") {
        const imports = names.map((name) => `import ${name} from "languages:${name}-phone";`);
        return { contents: `${imports.join("")} export default { ${names} };`, watchDirs: [resolveDir] };
      }
      const entries = names.map((name) => {
        if (path === "guest") {
          return `${name}: () => import("languages:${name}-guest")`;
        }
        const parts = name === "en" ? ["texts"] : ["texts", "messages"];
        return `${name}: { ${parts.map((part) => `${part}: () => import("languages:${name}-${part}")`)} }`;
      });
      return { contents: `export default { ${entries} };`, watchDirs: [resolveDir] };
    });
    build.onLoad({ filter: /-/, namespace: "languages" }, ({ path }) => {
      const [name, part] = path.split("-");
      return { contents: `export { ${part === "texts" ? name : part} as default } from "./${name}.ts?${part}";`, resolveDir };
    });
  },
};

/**
 * Lets each later part import the main module, so that all code of the start is in one file, not in thirty.
 * A phone has all files: for it, only their number counts.
 * @param {string} main
 * @returns {esbuild.Plugin}
 */
const oneStart = (main) => ({
  name: "one start",
  setup(build) {
    build.onResolve({ filter: /^\..*\.tsx?$/ }, ({ kind, path, resolveDir }) => {
      const file = resolve(resolveDir, path);
      return kind === "dynamic-import" && file !== resolve(HERE, main) ? { path: relative(HERE, file), namespace: "later" } : null;
    });
    build.onLoad({ filter: /./, namespace: "later" }, ({ path }) => ({
      contents: `import "./${main}"; export * from ${JSON.stringify(`./${path}`)};`,
      resolveDir: HERE,
    }));
  },
});

/**
 * Lezer takes a whole tab after `>` as the optional space, so a list that is nested by tabs in a quote is flat.
 * `mind_map/notes/rewriting.test.ts` tells whether this is still needed.
 * @type {esbuild.Plugin}
 */
const tabsInQuotes = {
  name: "tabs in quotes",
  setup(build) {
    const afterMark = "line.moveBase(line.pos + (space(line.text.charCodeAt(line.pos + 1))";
    build.onLoad({ filter: /@lezer.markdown.dist.index\.js$/ }, async ({ path }) => {
      const source = await readFile(path, "utf8");
      return { contents: source.replace(afterMark, afterMark.replace("moveBase(line.pos", "moveBaseColumn(line.indent")) };
    });
  },
};

/**
 * Writes what belongs to the scripts: the document, the licences; removes old files.
 * @param {string} folder
 * @param {string} entry
 * @returns {esbuild.Plugin}
 */
const document = (folder, entry) => ({
  name: "document",
  setup(build) {
    build.onEnd(async ({ errors, metafile }) => {
      if (errors.length > 0 || metafile === undefined) {
        return;
      }
      const outputs = Object.entries(metafile.outputs);
      const outputOf = (/** @type {string} */ source) =>
        /** @type {typeof outputs[0]} */ (outputs.find(([, { entryPoint }]) => entryPoint === source));
      const [[script, { cssBundle = "" }], [main]] = [outputOf(entry), outputOf(mainOf(entry))];
      // A guest's first text does not share the network with fonts.
      const fonts = outputs.filter(([name]) => folder !== GUEST && /-latin-wght-normal.*woff2$/.test(name));
      // A phone has all files, so both languages cost it less than to wait for one.
      const tables = outputs.filter(([, { entryPoint = "" }]) => folder === APP && /^languages:.*-texts$/.test(entryPoint));
      // Each table for guests imports the same helpers, which would cost one more round trip.
      const helpers = folder === GUEST ? neededBy([outputOf("languages:en-guest")[0]], metafile) : [];
      const chunks = [...new Set([...neededBy([script, main], metafile), ...helpers]), ...tables.map(([name]) => name)];
      const template = await readFile(join(HERE, "src", "index.html"), "utf8");
      const html = template
        .replace("SCRIPT", `/files/${basename(script)}`)
        .replace("STYLE", `/files/${basename(cssBundle)}`)
        .replace(/^.*CHUNK.*\n/m, (line) => linesFor(chunks, line, "CHUNK"))
        .replace(/^.*FONT.*\n/m, (line) => linesFor(fonts.map(([name]) => name), line, "FONT"));
      const current = ["licences.txt", ...outputs.map(([name]) => basename(name))];
      await writeFile(join(folder, "files", "licences.txt"), await licences(metafile));
      const adapt = { [APP]: asApp, [GUEST]: asGuestPage }[folder];
      await writeFile(join(folder, "index.html"), adapt ? await adapt(html, current) : html);
      for (const name of await readdir(join(folder, "files"))) {
        if (!current.includes(name)) {
          await rm(join(folder, "files", name));
        }
      }
    });
  },
});

/**
 * Returns a document with the `head.html` of a folder of sources, and with relative addresses.
 * @param {string} page
 * @param {string} sources
 */
async function withHead(page, sources) {
  const head = await readFile(join(sources, "head.html"), "utf8");
  return page.replace(/^ *<title>/m, (line) => head + line).replaceAll('"/files/', '"files/');
}

/** A relay can be under a prefix of a proxy. The browser keeps this page clear of a notch. */
const asGuestPage = (/** @type {string} */ page) => withHead(page.replace(", viewport-fit=cover", ""), OF_GUEST);

/**
 * Writes what lets a phone install the page, from any folder of a host; returns its document.
 * @param {string} page
 * @param {string[]} names
 */
async function asApp(page, names) {
  const html = await withHead(page, OF_APP);
  const own = ["manifest.json", "icon.png"];
  const files = ["./", ...own, ...names.map((name) => `files/${name}`)];
  const version = createHash("sha256").update(html + files).digest("hex");
  const later = files.filter((each) => ON_DEMAND.test(basename(each)));
  const first = files.filter((each) => !later.includes(each));
  const define = { FILES: JSON.stringify(first), ON_DEMAND: JSON.stringify(later), VERSION: JSON.stringify(version) };
  await esbuild.build({ ...COMMON, entryPoints: [join(OF_APP, "worker.ts")], outdir: APP, format: "iife", minify: true, define });
  await Promise.all(own.map((name) => copyFile(join(OF_APP, name), join(APP, name))));
  return html;
}

/**
 * Returns the scripts that the first of some scripts needs at once. The browser can fetch all of them together.
 * @param {string[]} scripts
 * @param {esbuild.Metafile} metafile
 */
function neededBy(scripts, { outputs }) {
  const found = new Set(scripts);
  for (const each of found) {
    const imports = outputs[each]?.imports ?? [];
    imports.filter(({ kind }) => kind === "import-statement").forEach(({ path }) => found.add(path));
  }
  return [...found].slice(1);
}

/**
 * Returns a line of the document for each of some files.
 * @param {string[]} files
 * @param {string} line
 * @param {string} word
 */
function linesFor(files, line, word) {
  return files.map((name) => line.replace(word, `/files/${basename(name)}`)).join("");
}

/**
 * Returns the licences of all packages whose code or fonts are in the page.
 * @param {esbuild.Metafile} metafile
 */
async function licences(metafile) {
  const inputs = Object.keys(metafile.inputs).flatMap((path) => bundledApart.get(path.replace(/^worker:/, ""))?.inputs ?? path);
  const packages = new Set(inputs.flatMap((path) => /node_modules\/(?:.*node_modules\/)?(?:@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? []));
  const texts = [...packages].sort().map(async (path) => {
    const [folder, name] = [join(HERE, path), path.replace(/.*node_modules\//, "")];
    const all = await readdir(folder);
    const files = LICENCE_FILES[name] ?? all.filter((each) => /^licen[cs]e/i.test(each)).slice(0, 1);
    if (files.length === 0) {
      throw new Error(`${name} has no licence, so the page must not contain it.`);
    }
    const notices = all.filter((each) => /^(?:third.party.)?notice/i.test(each));
    return [name, ...(await Promise.all([...files, ...notices].map((file) => readFile(join(folder, file), "utf8"))))].join("\n\n");
  });
  return (await Promise.all(texts)).join(`\n${"-".repeat(72)}\n\n`);
}

/**
 * Loads the texts before each test, as an entry does before the app.
 * @type {esbuild.Plugin}
 */
const textsFirst = {
  name: "texts first",
  setup(build) {
    const loading = `import ${JSON.stringify(join(HERE, "src", "texts", "load_for_tests.ts"))};`;
    build.onLoad({ filter: /\.test\.ts$/ }, async ({ path }) => ({ contents: loading + (await readFile(path, "utf8")), loader: "ts" }));
  },
};

/** `--tests ENTRY FOLDER` bundles one script for Node.js. */
async function buildTests(entry = "src/**/*.test.ts", outdir = join(HERE, ".tests")) {
  await rm(join(HERE, ".tests"), { recursive: true, force: true });
  await esbuild.build({
    ...COMMON,
    entryPoints: [entry],
    platform: "node",
    external: ["*/pdf_library.ts"], // it needs a browser
    supported: {},
    outdir,
    outExtension: { ".js": ".mjs" },
    entryNames: "[dir]/[name]",
    loader: { ".css": "empty", ".woff2": "empty" },
    plugins: [languages, textsFirst, tabsInQuotes],
  });
}

/**
 * @param {string} folder
 * @param {string} entry
 */
async function buildPage(folder, entry) {
  const isWatching = process.argv.includes("--watch");
  await mkdir(join(folder, "files"), { recursive: true });
  const context = await esbuild.context({
    ...COMMON,
    entryPoints: [entry],
    outdir: join(folder, "files"),
    entryNames: "[name]-[hash]",
    chunkNames: "[name]-[hash]",
    assetNames: "[name]-[hash]",
    loader: { ".woff2": "file" },
    splitting: true,
    minify: !isWatching,
    sourcemap: isWatching ? "inline" : false,
    metafile: true,
    plugins: [workers, pdfData, languages, tabsInQuotes, document(folder, entry), ...(folder === APP ? [oneStart(mainOf(entry))] : [])],
  });
  if (isWatching) {
    await context.watch();
    console.log(`${entry} is built again whenever a file in page/src changes.`);
    return;
  }
  try {
    await context.rebuild();
  } finally {
    await context.dispose();
  }
}

if (process.argv.includes("--tests")) {
  await buildTests(process.argv[3], process.argv[4]);
} else {
  await buildPage(APP, "src/phone/entry.ts");
  await buildPage(GUEST, "src/guest/entry.ts");
  await buildPage(SITE, "src/entry.ts"); // last: its document tells that all is built
}
