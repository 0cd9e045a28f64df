// What the editor says.

import { laterTexts } from "../texts/texts.ts";

export const words = laterTexts().editor;
