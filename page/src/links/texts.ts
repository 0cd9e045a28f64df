// The texts of links.

import { laterTexts } from "../texts/texts.ts";

export const linkTexts = laterTexts().links;
