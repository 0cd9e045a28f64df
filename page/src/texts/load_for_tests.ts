// The build puts this before each test, as an entry comes before the app.

import { loadTexts } from "./tables.ts";

await loadTexts();
