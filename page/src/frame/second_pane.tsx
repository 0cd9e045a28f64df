// The note to the right of the main pane.

import { InPane, visits } from "../shell/panes.ts";
import { Thought } from "../thought/thought.tsx";

export function SecondPane() {
  const visit = visits.second.value;
  return (
    <InPane.Provider value="second">
      {visit && <Thought key={visit.space} space={visit.space} names={visit.place.slice(1)} />}
    </InPane.Provider>
  );
}
