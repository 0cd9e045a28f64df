// How a topic is called in messages.

import { nameOf } from "../shell/reading.ts";
import type { Topic } from "./tree.ts";

export function topicName({ label, markup }: Topic): string {
  const words = markup?.parts
    .map((part) => ("text" in part ? part.text : "formula" in part ? part.formula.textContent : ""))
    .join("");
  return nameOf({ label: words?.trim() || label });
}
