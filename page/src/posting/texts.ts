// The texts about posting notes to a circle.

import { texts } from "../texts/texts.ts";

export const words = texts.posting;
