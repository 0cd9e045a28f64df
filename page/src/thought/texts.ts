// The texts of a note's menu, outline and buttons.

import { texts } from "../texts/texts.ts";

export const words = texts.note;
