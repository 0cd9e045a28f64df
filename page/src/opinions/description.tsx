// The description of a circle's question, for members and for guests.

import { useState } from "preact/hooks";

const LONG = 200; // characters; more would push a guest's buttons off a phone's screen
const LINES = 3;

interface DescriptionProps {
  text: string;
  words: { more: string; less: string };
}

/** A long one shows only its first lines, until it is asked for. */
export function Description({ text, words }: DescriptionProps) {
  const [isWhole, setWhole] = useState(false);
  const isLong = text.length > LONG || text.split("\n").length > LINES;
  return text === "" ? null : (
    <div class="opinion-description">
      <p class={isLong && !isWhole ? "opinion-folded" : undefined} dir="auto">
        {text}
      </p>
      {isLong && (
        <button type="button" class="button button-text" onClick={() => setWhole(!isWhole)}>
          {isWhole ? words.less : words.more}
        </button>
      )}
    </div>
  );
}
