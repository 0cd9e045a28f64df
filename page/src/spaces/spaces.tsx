// The screen of all spaces: their members, and how to make or join one.

import { useEffect, useState } from "preact/hooks";
import { askForInvitation } from "../actions/arranging.ts";
import { FoundForm } from "../actions/found.tsx";
import { abilities } from "../api/abilities.ts";
import { usePolling } from "../api/polling.ts";
import { elsewhere, joinRequests, listProblem, readSpaces, spaces } from "../api/spaces.ts";
import { Button, ErrorLine, FromScript, Headline } from "../shell/pieces.tsx";
import { words } from "../shell/space_names.ts";
import { texts } from "../texts/texts.ts";
import { OtherSpaceCard, RequestCard, SpaceCard } from "./card.tsx";

const COMMANDS = ["new", "share", "invite", "join", "role", "remove", "leave"]
  .map((name) => `fractality space ${name} …`)
  .join("\n");

export function Spaces() {
  const [isFounding, setFounding] = useState(false);
  useEffect(() => void readSpaces(), []);
  usePolling(readSpaces); // the counts of notes have no event
  if (spaces.value === null) {
    return <ErrorLine problem={listProblem.value} onRetry={readSpaces} />;
  }
  return (
    <div class="spaces">
      <Headline as="h2" more={words.headlineMore}>
        {words.headline}
      </Headline>
      {abilities.canAdminister && (
        <div class="space-ways">
          <Button kind="main" onClick={() => setFounding(true)}>
            {words.found.command}
          </Button>
          <Button onClick={() => askForInvitation()}>{texts.internet.paste}</Button>
        </div>
      )}
      <div class="space-cards">
        {spaces.value.map((each) => (
          <SpaceCard key={each.id} space={each} />
        ))}
        {elsewhere.value.map((each) => (
          <OtherSpaceCard key={each.id} {...each} />
        ))}
        {joinRequests.value.map((each) => (
          <RequestCard key={each.id} request={each} />
        ))}
      </div>
      {isFounding && <FoundForm onClose={() => setFounding(false)} />}
      <FromScript>{COMMANDS}</FromScript>
    </div>
  );
}
