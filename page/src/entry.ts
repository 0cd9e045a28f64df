// The first script of the web app. It loads the texts, and then the modules that use them.

import { startApp } from "./frame/start.ts";
import { loadTexts } from "./texts/tables.ts";

void startApp(async () => {
  await loadTexts();
  return (await import("./main.tsx")).main;
});
