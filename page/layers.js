// Checks that all imports go down in the picture with which README.md begins.
//
// Biome does the checking. It gets its own configuration, because here no file is exempt.

import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";

const picture = readFileSync("README.md", "utf8").split("```")[1] ?? "";
const order = [...picture.matchAll(/(\w+)\//g)].map(([, name]) => name);
const sources = readdirSync("src", { withFileTypes: true });
const unplaced = sources.find((each) => each.isDirectory() && !order.includes(each.name));
if (unplaced) {
  throw new Error(`src/${unplaced.name} has no place in the picture of README.md.`);
}

const entries = sources.filter((each) => each.isFile()).map(({ name }) => name);
const overrides = order.flatMap((folder, at) =>
  [0, 1, 2].map((depth) => {
    const above = [...entries, ...order.slice(0, at).map((each) => `${each}/**`)];
    const group = above.map((each) => "../".repeat(depth + 1) + each);
    const message = `This import goes up from ${folder}/. Pass a callback down, or move the code.`;
    const noRestrictedImports = { level: "error", options: { patterns: [{ group, message }] } };
    return {
      includes: [`src/${folder}/${"*/".repeat(depth)}*`],
      linter: { rules: { style: { noRestrictedImports } } },
    };
  }),
);

// Biome reads its patterns from the folder of its configuration.
const cwd = mkdtempSync(join(tmpdir(), "layers-"));
cpSync("src", join(cwd, "src"), { recursive: true });
writeFileSync(join(cwd, "biome.json"), JSON.stringify({ overrides }));
const biome = createRequire(import.meta.url).resolve("@biomejs/biome/bin/biome");
const command = [
  biome,
  "lint",
  "--only=style/noRestrictedImports",
  "--diagnostic-level=error",
  "src",
];
process.exitCode = spawnSync(process.execPath, command, { cwd, stdio: "inherit" }).status ?? 1;
rmSync(cwd, { recursive: true });
