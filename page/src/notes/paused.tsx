// Resumes all that a restore has left paused, and asks for a place where a folder is gone.

import { useState } from "preact/hooks";
import { type Answer, ask } from "../api/client.ts";
import { deliver } from "../api/events.ts";
import { Button } from "../shell/pieces.tsx";
import { texts } from "../texts/texts.ts";
import { Directories, nameOnDisk } from "./browse.tsx";

const words = texts.paused;

type Missing = Answer<"POST /v1/restore/resume">["missing"][number];

export function ResumeAll() {
  const [asked, setAsked] = useState<{
    gone: Missing;
    places: Record<string, string | null>;
  } | null>(null);
  const resume = async (places: Record<string, string | null>) => {
    const [gone] = (await ask("POST /v1/restore/resume", { body: { places } })).missing;
    setAsked(gone ? { gone, places } : null);
    deliver({ type: "sync.changed" }); // folders have no event
  };
  const answer = (path: string | null) =>
    resume(asked ? { ...asked.places, [asked.gone.path]: path } : {});
  return (
    <>
      <Button kind="main" onClick={() => resume({})}>
        {words.resume}
      </Button>
      {asked && (
        <Directories
          key={asked.gone.path}
          name={words.where(nameOnDisk(asked.gone.path))}
          action={words.resume}
          proposed={nameOnDisk(asked.gone.path)}
          onChoose={answer}
          onClose={() => setAsked((now) => (now === asked ? null : now))}
        >
          <p class="soft">{words.gone(asked.gone.path)}</p>
          <Button kind="text" onClick={() => answer(null)}>
            {words.stop}
          </Button>
        </Directories>
      )}
    </>
  );
}
