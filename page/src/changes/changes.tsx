// The screen *Changes*: for each shared folder, what other members changed.

import { useState } from "preact/hooks";
import { ask, Problem } from "../api/client.ts";
import type { UnseenChange, UnseenList } from "../api/schema.ts";
import { canEdit, vaultSpaces } from "../api/spaces.ts";
import { unseen } from "../api/unseen.ts";
import { Button, ErrorLine, FromScript, Headline } from "../shell/pieces.tsx";
import type { ScreenProps } from "../shell/route.ts";
import { spaceName } from "../shell/space_names.ts";
import { ago, texts } from "../texts/texts.ts";
import { UnseenDifference } from "./difference.tsx";
import { lineOf, membersOf, pathOf } from "./naming.ts";
import { RevertPreview } from "./revert.tsx";

const FIRST_SHOWN = 100;
const words = texts.changes;

export function Changes({ space }: ScreenProps) {
  const spaces = vaultSpaces.value.filter((each) => each !== null);
  return (
    <div class="home-screen">
      <Headline>{words.name}</Headline>
      <p class="soft screen-about">{words.about}</p>
      {spaces
        .filter((each) => space === null || each === space)
        .map((each) => (
          <Folder key={each} space={each} />
        ))}
      <FromScript space={space}>fractality log --new</FromScript>
    </div>
  );
}

function Folder({ space }: { space: string }) {
  const list = unseen.value.get(space);
  const isListed = list !== undefined && !(list instanceof Problem);
  return (
    <section class="changes" aria-label={spaceName(space)}>
      <header>
        <h2 dir="auto">{spaceName(space)}</h2>
        {isListed && list.items.length > 0 && (
          <Button
            onClick={() => ask("POST /v1/seen", { space, body: { position: list.position } })}
          >
            {words.markSeen}
          </Button>
        )}
      </header>
      {list instanceof Problem && <ErrorLine problem={list} />}
      {isListed && list.items.length === 0 && <p class="faint">{words.none}</p>}
      {isListed && list.items.length > 0 && <Rows space={space} list={list} />}
    </section>
  );
}

function Rows({ space, list }: { space: string; list: UnseenList }) {
  const [chosen, setChosen] = useState("");
  const [selected, setSelected] = useState<ReadonlySet<string>>(new Set());
  const [limit, setLimit] = useState(FIRST_SHOWN);
  const [opened, setOpened] = useState<UnseenChange | null>(null);
  const [reverted, setReverted] = useState<UnseenList | null>(null);
  const members = [...new Set(list.items.flatMap((each) => each.members))].sort();
  // Reverting concerns one member, so rows can be selected once the list has only theirs.
  const member = members.length === 1 ? members[0] : members.find((each) => each === chosen);
  const rows = list.items.filter((each) => member === undefined || each.members.includes(member));
  const maySelect = member !== undefined && canEdit(space);
  const items = rows.filter(({ key }) => selected.has(key));
  const isAll = items.length === rows.length;
  const toggle = (key: string) =>
    setSelected(
      new Set(
        selected.has(key) ? [...selected].filter((each) => each !== key) : [...selected, key],
      ),
    );
  const choose = (name: string) => {
    setChosen(name);
    setSelected(new Set());
  };
  return (
    <>
      <p class="changes-tools">
        {members.length > 1 && (
          <select
            class="space-select"
            aria-label={words.madeBy}
            value={member ?? ""}
            onChange={({ currentTarget }) => choose(currentTarget.value)}
          >
            <option value="">{words.allMembers}</option>
            {members.map((each) => (
              <option key={each} value={each}>
                {each}
              </option>
            ))}
          </select>
        )}
        {!maySelect && canEdit(space) && <span class="faint">{words.chooseMember}</span>}
        {maySelect && (
          <Button onClick={() => setSelected(new Set(isAll ? [] : rows.map(({ key }) => key)))}>
            {isAll ? words.selectNone : words.selectAll}
          </Button>
        )}
        {maySelect && items.length > 0 && (
          <Button onClick={() => setReverted({ ...list, items })}>
            {words.revertSome(items.length)}
          </Button>
        )}
      </p>
      <ul>
        {rows.slice(0, limit).map((change) => (
          <li key={change.key} class="changes-row">
            {maySelect && (
              <input
                type="checkbox"
                aria-label={texts.alive.mark(pathOf(change))}
                checked={selected.has(change.key)}
                onChange={() => toggle(change.key)}
              />
            )}
            <Row change={change} onOpen={() => setOpened(change)} />
          </li>
        ))}
      </ul>
      {rows.length > limit && <Button onClick={() => setLimit(4 * limit)}>{words.more}</Button>}
      {opened && <UnseenDifference space={space} change={opened} onClose={() => setOpened(null)} />}
      {reverted && member !== undefined && (
        <RevertPreview
          space={space}
          member={member}
          list={reverted}
          onClose={() => setReverted(null)}
        />
      )}
    </>
  );
}

function Row({ change, onOpen }: { change: UnseenChange; onOpen: () => void }) {
  const { mention } = change;
  return (
    <button type="button" onClick={onOpen}>
      <span dir="auto">{pathOf(change)}</span>
      <small>
        {words.kinds[change.kind]} · <bdi>{membersOf(change)}</bdi> · {ago(change.arrived_at)}
      </small>
      {mention && (
        <small class="changes-mention">
          <strong>{words[mention.kind](mention.member)}</strong> <bdi>{lineOf(mention)}</bdi>
        </small>
      )}
    </button>
  );
}
