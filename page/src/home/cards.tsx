// What waits for the person: conflicts, erasures, paused folders, and offers.

import { abilities } from "../api/abilities.ts";
import { ConflictsCard } from "../conflicts/card.tsx";
import { ErasureCard } from "../erasing/card.tsx";
import { FolderCards } from "../notes/cards.tsx";
import { FolderOffers } from "../notes/offers.tsx";
import { EmbeddingProgress } from "../shell/embedding_progress.tsx";
import { ModelOffer } from "../shell/model_offer.tsx";

export function Cards() {
  return (
    <div class="cards">
      <ConflictsCard />
      {abilities.canAdminister && (
        <>
          <ErasureCard />
          <FolderCards />
          <FolderOffers canDecline />
          <ModelOffer isCard />
          <EmbeddingProgress />
        </>
      )}
    </div>
  );
}
