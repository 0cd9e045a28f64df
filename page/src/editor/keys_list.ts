// The keys of a text, for the list of all keys.

import { laterTexts } from "../texts/texts.ts";

export const KEYS = laterTexts().editorKeys;
