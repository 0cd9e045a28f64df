// The texts of erasing.

import { texts } from "../texts/texts.ts";

export const words = texts.erasing;
