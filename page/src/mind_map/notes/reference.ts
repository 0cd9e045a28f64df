// Serves `python -m tests.reference.real_maps`: reads notes, and writes their topics after random edits.

import "../../texts/load_for_tests.ts";
import { createInterface } from "node:readline";
import { editAtRandom } from "./random_edits.ts";

const EDITS = 12;

let seed = 0;
createInterface(process.stdin).on("line", (line) => {
  const { structures, refused } = editAtRandom(JSON.parse(line), ++seed, EDITS);
  const versions = structures.map(({ text, entries }) => ({
    text,
    topics: entries.slice(1).map(({ depth, label }) => [depth, label]),
  }));
  console.log(JSON.stringify({ versions, refused }));
});
