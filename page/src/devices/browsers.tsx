// The browsers in which the person is signed in, and the phones.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import { forgetSession } from "../api/session.ts";
import { useAnswer } from "../api/use_answer.ts";
import { Question } from "../shell/dialogs.tsx";
import { tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { ago, texts } from "../texts/texts.ts";
import { AddPhone, words } from "./add_phone.tsx";
import { Entry, Part } from "../shell/settings_parts.tsx";
import { PhoneSpaces } from "./phone_spaces.tsx";

export function Browsers() {
  const { value, refresh } = useAnswer("GET /v1/sessions", {});
  const [leaving, setLeaving] = useState<string | null>(null);
  const [isAdding, setAdding] = useState(false);
  const { browsers } = texts.devices;
  const end = (id: string) => ask("DELETE /v1/sessions/{id}", { path: { id } });
  const endOther = async (id: string, name: string) => {
    await end(id);
    tell(browsers.ended(name));
    refresh();
  };
  return (
    <Part title={browsers.title} about={browsers.about}>
      <ul>
        {value?.items.map(({ id, name: said, used_at: used, is_this: isThis, is_phone: isPhone, spaces = [] }) => {
          const name = isPhone ? `${words.isPhone}: ${browsers.called(said)}` : browsers.called(said);
          const leave = () => (isThis ? setLeaving(id) : endOther(id, name));
          return (
            <Entry key={id} name={name} ways={<Button onClick={leave}>{browsers.end}</Button>}>
              <p class="faint">{isThis ? browsers.thisOne : browsers.used(ago(used))}</p>
              {isPhone && <PhoneSpaces phone={id} allowed={spaces} onChange={refresh} />}
            </Entry>
          );
        })}
      </ul>
      <Button onClick={() => setAdding(true)}>{words.add}</Button>
      {isAdding && <AddPhone onClose={() => (setAdding(false), refresh())} />}
      {leaving && (
        <Question
          title={browsers.endThis}
          means={[browsers.endThisMeans]}
          action={browsers.end}
          onClose={() => setLeaving(null)}
          onYes={async () => {
            await end(leaving);
            forgetSession();
          }}
        />
      )}
    </Part>
  );
}
