// Serves `tests/support/shown_notes.py`: reads texts, and writes the elements that show them.

import "../../texts/load_for_tests.ts";
import { createInterface } from "node:readline";
import { partsOfText } from "./parts.ts";

createInterface(process.stdin).on("line", (line) => {
  console.log(JSON.stringify(partsOfText(JSON.parse(line), "\0")));
});
