// What the app of a phone says, beside the texts of the page.

import languages from "languages:phone";
import { texts } from "../texts/texts.ts";

export const words = languages[texts.language] ?? languages.en;
