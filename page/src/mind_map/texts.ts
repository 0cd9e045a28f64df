// The texts of mind maps. They are loaded on demand.

import { texts } from "../texts/texts.ts";

export const words = texts.mindMap;
