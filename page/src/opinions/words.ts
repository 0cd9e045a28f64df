// The texts about what a circle thinks.

import { texts } from "../texts/texts.ts";

export const words = texts.opinions;
