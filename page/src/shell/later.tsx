// Shows a part of the page whose code is loaded when it is first needed.

import type { ComponentType } from "preact";
import { useEffect, useState } from "preact/hooks";
import { loadPart } from "./loading.ts";
import { tellNotLoaded } from "./notice.tsx";

export function Later({ load, needs }: { load: () => Promise<ComponentType>; needs?: () => Promise<void> }) {
  const [Content, setContent] = useState<ComponentType | null>(null);
  useEffect(() => {
    loadPart(load, needs).then((loaded) => setContent(() => loaded), tellNotLoaded);
  }, []);
  return Content && <Content />;
}
