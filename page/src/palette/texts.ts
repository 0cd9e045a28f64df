// The texts of the palette and of the list of keys.

import { texts } from "../texts/texts.ts";

export const words = texts.palette;
