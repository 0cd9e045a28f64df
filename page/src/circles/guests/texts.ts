// The texts of a founder's screen for guests.

import { texts } from "../../texts/texts.ts";

export const words = texts.guests;
