// The texts of links.

import { texts } from "../texts/texts.ts";

export const linkTexts = texts.links;
