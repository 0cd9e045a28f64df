// The texts of erasing.

import { laterTexts } from "../texts/texts.ts";

export const words = (await laterTexts()).erasing;
