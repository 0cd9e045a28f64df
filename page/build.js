// Builds the page into the folder from which the daemon serves it.
//
// `--watch` builds again whenever a source changes. `--tests` bundles the tests instead,
// because older versions of Node.js do not run TypeScript.

import { createHash } from "node:crypto";
import { copyFile, mkdir, readFile, readdir, rm, writeFile } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import * as esbuild from "esbuild";

const HERE = dirname(fileURLToPath(import.meta.url));
const SITE = join(HERE, "..", "daemon", "page", "site");

/** @satisfies {esbuild.BuildOptions} */
const COMMON = {
  absWorkingDir: HERE,
  bundle: true,
  format: "esm",
  target: "es2022",
  jsx: "automatic",
  jsxImportSource: "preact",
  logLevel: "warning",
};

/**
 * Makes `import url from "worker:./NAME.ts"` the address of a script for a worker.
 * @type {esbuild.Plugin}
 */
const workers = {
  name: "workers",
  setup(build) {
    build.onResolve({ filter: /^worker:/ }, (found) => ({
      // Its new name tells the daemon that it is a script.
      path: resolve(found.resolveDir, found.path.slice("worker:".length)).replace(/ts$/, "js"),
      namespace: "worker",
    }));
    build.onLoad({ filter: /./, namespace: "worker" }, async ({ path }) => {
      const built = await esbuild.build({
        ...COMMON,
        entryPoints: [path.replace(/js$/, "ts")],
        minify: true,
        write: false,
        metafile: true,
      });
      return {
        contents: built.outputFiles[0]?.contents ?? "",
        loader: "file",
        watchFiles: Object.keys(built.metafile.inputs).map((each) => join(HERE, each)),
      };
    });
  },
};

/**
 * Writes what belongs to the scripts: the document, the licences; removes old files.
 * @type {esbuild.Plugin}
 */
const document = {
  name: "document",
  setup(build) {
    build.onEnd(async ({ errors, metafile }) => {
      if (errors.length > 0 || metafile === undefined) {
        return;
      }
      const outputs = Object.entries(metafile.outputs);
      await writeFile(join(SITE, "files", "licences.txt"), await licences(metafile));
      await writePhoneApp(metafile);
      await writeFile(join(SITE, "index.html"), await documentOf(metafile, []));
      const current = new Set(["licences.txt", ...outputs.map(([name]) => basename(name))]);
      for (const name of await readdir(join(SITE, "files"))) {
        if (!current.has(name)) {
          await rm(join(SITE, "files", name));
        }
      }
    });
  },
};

/**
 * Returns the document of the page.
 * @param {esbuild.Metafile} metafile
 * @param {string[]} early Sources that are loaded later, but shall be fetched at once.
 */
async function documentOf(metafile, early) {
  const outputs = Object.keys(metafile.outputs);
  const scripts = ["src/main.tsx", ...early].flatMap((source) => outputs.filter((name) => metafile.outputs[name]?.entryPoint === source));
  const [script = ""] = scripts;
  const fonts = outputs.filter((name) => /-latin-wght-normal.*woff2$/.test(name));
  return (await readFile(join(HERE, "src", "index.html"), "utf8"))
    .replace("SCRIPT", `/files/${basename(script)}`)
    .replace("STYLE", `/files/${basename(metafile.outputs[script]?.cssBundle ?? "")}`)
    .replace(/^.*CHUNK.*\n/m, (line) => linesFor(neededBy(scripts, metafile), line, "CHUNK"))
    .replace(/^.*FONT.*\n/m, (line) => linesFor(fonts, line, "FONT"));
}

/**
 * Writes what makes the same scripts the app of a phone, in any folder of a host.
 * @param {esbuild.Metafile} metafile
 */
async function writePhoneApp(metafile) {
  const [source, folder] = [join(HERE, "src", "phone"), join(SITE, "phone")];
  const head = await readFile(join(source, "head.html"), "utf8");
  const html = (await documentOf(metafile, ["src/phone/start.tsx", "src/say/say.tsx", "src/texts/en.ts", "src/texts/de.ts"]))
    .replace("<html", "<html data-phone")
    .replace(/^ *<title>/m, (line) => head + line)
    .replaceAll('"/files/', '"files/');
  const files = ["./", "manifest.json", "icon.png", ...Object.keys(metafile.outputs).map((name) => `files/${basename(name)}`)];
  const version = createHash("sha256").update(html + files).digest("hex");
  const define = { FILES: JSON.stringify(files), VERSION: JSON.stringify(version) };
  await esbuild.build({ ...COMMON, entryPoints: [join(source, "worker.ts")], outdir: folder, format: "iife", minify: true, define });
  await Promise.all(["manifest.json", "icon.png"].map((name) => copyFile(join(source, name), join(folder, name))));
  await writeFile(join(folder, "index.html"), html);
}

/**
 * Returns what some scripts import at once, without the first. The browser can fetch all together.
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
  const packages = new Set(
    Object.keys(metafile.inputs).flatMap(
      (path) => /node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(path)?.[1] ?? [],
    ),
  );
  const texts = [...packages].sort().map(async (name) => {
    const folder = join(HERE, "node_modules", name);
    const file = (await readdir(folder)).find((each) => /^licen[cs]e/i.test(each));
    if (file === undefined) {
      throw new Error(`${name} has no licence, so the page must not contain it.`);
    }
    return `${name}\n\n${await readFile(join(folder, file), "utf8")}`;
  });
  return (await Promise.all(texts)).join(`\n${"-".repeat(72)}\n\n`);
}

async function buildTests() {
  const outdir = join(HERE, ".tests");
  await rm(outdir, { recursive: true, force: true });
  await esbuild.build({
    ...COMMON,
    entryPoints: ["src/**/*.test.ts"],
    platform: "node",
    outdir,
    outExtension: { ".js": ".mjs" },
    entryNames: "[dir]/[name]",
    loader: { ".css": "empty", ".woff2": "empty" },
  });
}

async function buildPage() {
  const isWatching = process.argv.includes("--watch");
  await mkdir(join(SITE, "files"), { recursive: true });
  const context = await esbuild.context({
    ...COMMON,
    entryPoints: ["src/main.tsx"],
    outdir: join(SITE, "files"),
    entryNames: "[name]-[hash]",
    chunkNames: "[name]-[hash]",
    assetNames: "[name]-[hash]",
    loader: { ".woff2": "file" },
    splitting: true,
    minify: !isWatching,
    sourcemap: isWatching ? "inline" : false,
    metafile: true,
    plugins: [workers, document],
  });
  if (isWatching) {
    await context.watch();
    console.log("The page is built again whenever a file in page/src changes.");
    return;
  }
  try {
    await context.rebuild();
  } finally {
    await context.dispose();
  }
}

await (process.argv.includes("--tests") ? buildTests() : buildPage());
