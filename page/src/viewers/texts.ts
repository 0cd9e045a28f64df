// What the viewers of diagrams, PDFs and canvases say.

import { texts } from "../texts/texts.ts";

export const words = texts.viewers;
