// Gives all thoughts as a file that other programs read.

import { useState } from "preact/hooks";
import { send, whenBroken } from "../api/client.ts";
import { type SpaceId, nameInSpace } from "../api/space.ts";
import { Part, LeftOut } from "../shell/settings_parts.tsx";
import { download as saveFile } from "../shell/download.ts";
import { tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { spaceName } from "../shell/space_names.ts";
import { words } from "./texts.ts";

const SUFFIXES = { markdown: ".tar", jsonl: ".jsonl", graphml: ".graphml" } as const;
type Format = keyof typeof SUFFIXES;

export function Export({ space }: { space: SpaceId }) {
  const [leftOut, setLeftOut] = useState<string[]>([]);
  const give = async (format: Format) => {
    setLeftOut([]);
    const response = await send("GET /v1/export", { space, query: { format } });
    download(await response.blob().catch(whenBroken(undefined)), space, SUFFIXES[format]);
    setLeftOut(leftOutOf(response));
    tell(words.export.done);
  };
  return (
    <Part title={words.export.title} about={words.export.about}>
      {space === null && <LeftOut says={words.export.ownExports} section="import" />}
      <div class="notes-ways">
        {(Object.keys(SUFFIXES) as Format[]).map((format) => (
          <Button key={format} onClick={() => give(format)}>
            {words.export[format]}
          </Button>
        ))}
      </div>
      <div aria-live="polite">{leftOut.length > 0 && <p class="soft">{words.export.leftOut(leftOut.join(", "))}</p>}</div>
    </Part>
  );
}

/** Returns in words what the graph has, and an export has not. */
function leftOutOf(response: Response): string[] {
  const kinds: Record<string, (count: number) => string> = words.export.kinds;
  const pairs = (response.headers.get("Fractality-Left-Out") ?? "").matchAll(/(\w+)=(\d+)/g);
  return [...pairs].map(([pair, kind = "", count]) => kinds[kind]?.(Number(count)) ?? pair);
}

/** Puts a file among the downloads of the browser, named after the day and a shared space. */
export function download(content: Blob, space: SpaceId, suffix: string): void {
  saveFile(content, `${nameInSpace("fractality", space && spaceName(space))}-${new Date().toISOString().slice(0, 10)}${suffix}`);
}
