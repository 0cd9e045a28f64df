// A link in the value of a property.

import { meantBy } from "../actions/linking.ts";
import type { NodeRef } from "../api/space.ts";
import { useReading } from "../api/use_answer.ts";
import { attempt } from "../shell/notice.tsx";
import { paneOf, wantsBeside } from "../shell/panes.ts";
import type { Target } from "./preview/addresses.ts";
import { followLink } from "./preview/following.ts";
import { addressOfLink, tagOf } from "./preview/link_addresses.ts";
import { partsOf } from "./preview/targets.ts";

export interface PropertyLinkProps {
  link: Target;
  from: NodeRef;
  words: string;
}

export function PropertyLink(props: PropertyLinkProps) {
  const { link, from, words } = props;
  if (link.isWeb) {
    return (
      <a href={link.target} target="_blank" rel="noopener noreferrer">
        {words}
      </a>
    );
  }
  const [name] = partsOf(link.target);
  const isNote = name !== "" && tagOf(name) === undefined;
  return isNote ? <NoteLink {...props} /> : <a href={addressOfLink(link, from)}>{words}</a>;
}

function NoteLink({ link, from, words }: PropertyLinkProps) {
  const [name] = partsOf(link.target);
  const { value } = useReading(name, async () => ({ meant: await meantBy(name, from) }));
  const onClick = (event: MouseEvent) => {
    if (wantsBeside(event) || !(event.ctrlKey || event.metaKey || event.shiftKey)) {
      const pane = wantsBeside(event) ? "second" : paneOf(event.currentTarget as Element);
      event.preventDefault();
      void attempt(() =>
        followLink(link, from, { pane, showPlace: null, rewrite: () => undefined }),
      );
    }
  };
  return (
    <a
      class={value?.meant === null ? "is-missing" : undefined}
      href={addressOfLink(link, from, value?.meant)}
      onClick={onClick}
    >
      {words}
    </a>
  );
}
