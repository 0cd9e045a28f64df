// What the viewers of diagrams, PDFs and canvases say.

import { laterTexts } from "../texts/texts.ts";

export const words = laterTexts().viewers;
