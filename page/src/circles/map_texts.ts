// The texts about the collective map.

import { laterTexts } from "../texts/texts.ts";

export const words = laterTexts().map;
