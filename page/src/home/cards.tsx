// What waits for the person: conflicts, erasures, paused folders, and offers.

import { abilities } from "../api/abilities.ts";
import type { SpaceId } from "../api/space.ts";
import { vaultSpaces } from "../api/spaces.ts";
import { ConflictsCard } from "../conflicts/card.tsx";
import { DuplicateCard } from "../conflicts/duplicate.tsx";
import { ErasureCard } from "../erasing/card.tsx";
import { FolderCards } from "../notes/cards.tsx";
import { FolderOffers } from "../notes/offers.tsx";
import { EmbeddingProgress } from "../shell/embedding_progress.tsx";
import { ModelOffer } from "../shell/model_offer.tsx";

export function Cards({ space }: { space: SpaceId }) {
  const spaces = space === null ? vaultSpaces.value : [space];
  return (
    <div class="cards">
      <ConflictsCard />
      {abilities.canAdminister && (
        <>
          <DuplicateCard />
          {spaces.map((each) => (
            <ErasureCard key={each} space={each} />
          ))}
          <FolderCards />
          <FolderOffers spaces={spaces} canDecline />
          <ModelOffer isCard />
          <EmbeddingProgress />
        </>
      )}
    </div>
  );
}
