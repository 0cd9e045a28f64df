// What the app of a phone says, beside the texts of the page.

import { texts } from "../texts/texts.ts";

export const words = texts.phone;
