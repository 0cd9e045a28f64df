// The texts about a circle's question, hidden texts and guests, as members see them.

import { texts } from "../texts/texts.ts";

export const moderation = texts.moderation;
