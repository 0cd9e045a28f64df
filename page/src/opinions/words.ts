// The texts about what a circle thinks.

import { laterTexts } from "../texts/texts.ts";

export const words = laterTexts().opinions;
