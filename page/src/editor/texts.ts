// What the editor says.

import { texts } from "../texts/texts.ts";

export const words = texts.editor;
