// Asks whether a folder or file belongs to notes that the graph has already.

import type { SourceChoice } from "../api/client.ts";
import { Button } from "../shell/pieces.tsx";
import { words } from "./texts.ts";

export function WhichSource({
  choice,
  onChoose,
}: {
  choice: SourceChoice;
  onChoose: (source: string) => unknown;
}) {
  return (
    <>
      <p class="device-behind" role="alert">
        {words.source.unclear}
      </p>
      <div class="notes-ways">
        {choice.sources.map((source) => (
          <Button key={source} onClick={() => onChoose(source)}>
            {words.source.join(source)}
          </Button>
        ))}
        <Button onClick={() => onChoose(choice.new_source)}>
          {words.source.apart(choice.new_source)}
        </Button>
      </div>
    </>
  );
}
