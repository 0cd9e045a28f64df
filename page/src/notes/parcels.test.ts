import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { folderParcel, parcelsOf } from "./parcels.ts";
import { tarOf } from "./tar.ts";

const file = (name: string, text = "") => Object.assign(new Blob([text]), { name, lastModified: 1e12 }) as File;
const kinds = (...names: string[]) => parcelsOf(names.map((name) => file(name)), "All").map((each) => `${each.kind} ${each.name}`);

test("notes go with their pictures, and other files alone", () => {
  assert.deepEqual(kinds("a.md", "b.png", "c.CSV", "d.tgz"), ["file c.CSV", "file d.tgz", "some All"]);
  assert.deepEqual(kinds("a.enex", "b.jex", "c.xmind", "d.html", "e.png"), ["file a.enex", "file b.jex", "file c.xmind", "some All"]);
  assert.deepEqual(kinds("a.txt"), ["some a.txt"]);
  assert.deepEqual(kinds("a.docx", "b.csv.xz", "constructor"), ["unknown a.docx", "unknown b.csv.xz", "unknown constructor"]);
});

test("the file of an export comes first, and pictures last", () => {
  const paths = ["a.png", "z.md", ".fractality/graph.jsonl", "b/c.md"];
  const parcel = folderParcel("vault", paths.map((path) => ({ path, file: file(path) })));
  assert.deepEqual("files" in parcel && parcel.files.map(({ path }) => path), [paths[2], paths[3], paths[1], paths[0]]);
});

test("tar reads what was packed, whatever the length of a name", async () => {
  // The length of a record has one more digit from 100 bytes on.
  const paths = Array.from({ length: 12 }, (_, more) => `Mühle/${"a".repeat(78 + more)}`);
  const input = Buffer.from(await tarOf(paths.map((path, at) => ({ path, file: file(path, "x".repeat(506 + at)) }))).arrayBuffer());
  const options = { input, encoding: "utf8", env: { ...process.env, LC_ALL: "C.UTF-8" } } as const;
  assert.deepEqual(execFileSync("tar", ["-tf", "-"], options).trim().split("\n"), paths);
  assert.equal(execFileSync("tar", ["-xOf", "-", paths[7] as string], options), "x".repeat(513));
});
