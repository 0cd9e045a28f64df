// The keys of a text, for the list of all keys.

import { texts } from "../texts/texts.ts";

export const KEYS = texts.editorKeys;
