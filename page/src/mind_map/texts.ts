// The texts of mind maps. They are loaded on demand.

import { laterTexts } from "../texts/texts.ts";

export const words = laterTexts().mindMap;
