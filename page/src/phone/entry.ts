// The first script of the phone app. It loads the texts, and then the modules that use them.

import { startApp } from "../start.ts";
import { loadLaterTexts, loadTexts } from "../texts/tables.ts";

void startApp(async () => {
  await Promise.all([loadTexts(), loadLaterTexts()]);
  return (await import("./main.tsx")).main;
});
