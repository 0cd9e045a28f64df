// The texts of import, notes folders, export and backups.

import { texts } from "../texts/texts.ts";

export const words = texts.notes;
export const { browse, places } = texts.arrange;
