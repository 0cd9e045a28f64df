// The texts about the collective map.

import { texts } from "../texts/texts.ts";

export const words = texts.map;
