// The texts about topics, matches and saved notes.

import { texts } from "../../texts/texts.ts";

export const words = texts.topics;
