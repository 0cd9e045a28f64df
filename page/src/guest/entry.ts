// The first script of the page for guests, which a relay serves at the link of a round.

import "./guest.css";
import { startApp } from "../start.ts";
import { loadWords } from "./words.ts";

void startApp(async () => {
  const [{ main }] = await Promise.all([import("./main.tsx"), loadWords()]);
  return main;
});
