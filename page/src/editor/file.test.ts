import assert from "node:assert/strict";
import { test } from "node:test";
import { fileCalled, fileOf, sizeText, waysToShow } from "./file.ts";

test("only a node of the type file describes one", () => {
  const file = { hash: "ab", size: 3, type: "image/png" };
  assert.deepEqual(fileOf({ type: "file", metadata: { file }, space: "7f" }), { ...file, space: "7f" });
  assert.equal(fileOf({ type: "thought", metadata: { file } }), null);
  assert.equal(fileOf({ type: "file", metadata: { file: { hash: 7 } } }), null);
});

test("what could run something is not shown", () => {
  assert.deepEqual(["image/png", "audio/ogg", "video/mp4"].map(waysToShow), ["picture", "sound", "film"]);
  assert.deepEqual(["image/svg+xml;x", "text/html", "", "image/png;x"].map(waysToShow), Array(4).fill("name"));
});

test("sizes are short", () => {
  assert.deepEqual([0, 999, 1500, 2_000_000, 3.2e10].map(sizeText), ["0 B", "1000 B", "1.5 kB", "2 MB", "32 GB"]);
});

test("a text calls a file by its key, its name or its path", () => {
  const files = [
    { key: "/pictures/boat.png", label: "boat.png" },
    { key: "file-a-b", label: "Sunset.png" },
  ];
  const called = (name: string) => fileCalled(name, files)?.key;
  assert.deepEqual(["boat.png", "../pictures/boat.png", "/pictures/boat.png"].map(called), Array(3).fill(files[0]?.key));
  assert.deepEqual(["file-a-b", "sunset.png"].map(called), ["file-a-b", "file-a-b"]);
  assert.equal(called("oat.png"), undefined);
});
