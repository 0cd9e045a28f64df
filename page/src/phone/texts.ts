// What the app of a phone says, beside the texts of the page.

import { laterTexts } from "../texts/texts.ts";

export const words = laterTexts().phone;
