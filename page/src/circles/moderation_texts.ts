// The texts about a circle's question, hidden texts and guests, as members see them.

import { laterTexts } from "../texts/texts.ts";

export const moderation = laterTexts().moderation;
