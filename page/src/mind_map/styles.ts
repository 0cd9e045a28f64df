// Adds the styles of mind maps when they are loaded, so that the start does not need them.

import { addStyles } from "../shell/styles.ts";
import find from "./find.css" with { type: "text" };
import labels from "./labels.css" with { type: "text" };
import map from "./mind_map.css" with { type: "text" };

addStyles(find + map + labels);
