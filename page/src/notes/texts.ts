// The texts of import, notes folders, export and backups.

import { laterTexts, texts } from "../texts/texts.ts";

export const words = laterTexts().notes;
export const { browse, places } = texts.arrange;
