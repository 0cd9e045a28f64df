// The texts of erasing.

import { laterTexts } from "../texts/texts.ts";

export const words = laterTexts().erasing;
