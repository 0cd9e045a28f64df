// The ways into a circle: by a ticket, or by founding one.

import { abilities } from "../api/abilities.ts";
import { phone } from "../api/companion.ts";
import { FromScript, Headline } from "../shell/pieces.tsx";
import { texts } from "../texts/texts.ts";
import { Found } from "./found.tsx";
import { Join } from "./join.tsx";

/** `isFirst` says that this person has no circle yet, and perhaps does not know what one is. */
export function Enter({ isFirst }: { isFirst: boolean }) {
  const { enter } = texts.circles;
  return (
    <>
      <Headline>{isFirst ? enter.first : enter.another}</Headline>
      <p class="circle-what">{texts.circles.what}</p>
      {!abilities.canAdminister ? (
        <p class="soft">{phone?.words.onComputer}</p>
      ) : (
        <div class="circle-enter">
          <Join />
          <Found />
        </div>
      )}
      <FromScript>{'fractality circle join TICKET --as ada\nfractality circle found "The old mill" --as ada'}</FromScript>
    </>
  );
}
