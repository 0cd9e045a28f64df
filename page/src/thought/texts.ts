// The texts of a note's menu, outline and buttons.

import { laterTexts } from "../texts/texts.ts";

export const words = laterTexts().note;
