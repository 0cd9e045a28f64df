// The texts of finding.

import { laterTexts } from "../texts/texts.ts";

export const finding = laterTexts().finding;
