// The texts of the tree.

import { texts } from "../texts/texts.ts";

export const words = texts.tree;
export const arrange = texts.arrange;
export const trash = texts.trash;
