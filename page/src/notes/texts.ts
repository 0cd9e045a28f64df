// The texts of import, notes folders, export and backups.

import { laterTexts } from "../texts/texts.ts";

export const words = laterTexts().notes;
export const { browse, places } = laterTexts().arrange;
