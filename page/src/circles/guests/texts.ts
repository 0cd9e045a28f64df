// The texts of a founder's screen for guests.

import { laterTexts } from "../../texts/texts.ts";

export const words = laterTexts().guests;
