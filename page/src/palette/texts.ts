// The texts of the palette and of the list of keys.

import { laterTexts } from "../texts/texts.ts";

export const words = laterTexts().palette;
