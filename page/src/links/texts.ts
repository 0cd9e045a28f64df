// The texts of links.

import { laterTexts } from "../texts/texts.ts";

export const linkTexts = (await laterTexts()).links;
