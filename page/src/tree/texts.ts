// The texts of the tree.

import { laterTexts } from "../texts/texts.ts";

export const words = laterTexts().tree;
export const arrange = laterTexts().arrange;
