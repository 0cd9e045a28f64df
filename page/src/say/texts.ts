// The texts of finding.

import { texts } from "../texts/texts.ts";

export const finding = texts.finding;
