// The build puts this before each test, as an entry comes before the app.

import { loadLaterTexts, loadTexts } from "./tables.ts";

await Promise.all([loadTexts(), loadLaterTexts()]);
