// Removes a device, after saying what that does not end.

import { useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { DeviceDocument } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { useAnswer } from "../api/use_answer.ts";
import { WordsField } from "../first_run/form.tsx";
import { wordsIn } from "../first_run/words.ts";
import { Question } from "../shell/dialogs.tsx";
import { tell } from "../shell/notice.tsx";
import { spaceName } from "../shell/space_names.ts";
import { texts } from "../texts/texts.ts";

interface RemovalProps {
  space: SpaceId;
  device: DeviceDocument;
  onRemoved: () => void;
  onClose: () => void;
}

export function Removal({ space, device, onRemoved, onClose }: RemovalProps) {
  const words = texts.devices;
  const all = useAnswer("GET /v1/circles", {}).value?.items ?? [];
  const circles = space === null ? all.filter((each) => each.state === "active") : [];
  const [leaves, setLeaves] = useState(false);
  const own = useAnswer("GET /v1/devices", { space }).value?.items.find((each) => each.is_this);
  const needsPhrase = space === null && own?.is_removed === true;
  const [phrase, setPhrase] = useState("");
  const { only_there: onlyThere } = device.attachments;
  const lost = onlyThere > 0 ? [words.files.onlyThere(device.name, onlyThere)] : [];
  const remove = async () => {
    const path = { id: device.id };
    await (needsPhrase
      ? ask("POST /v1/devices/{id}/removal", {
          space,
          path,
          body: { words: wordsIn(phrase).join(" ") },
        })
      : ask("DELETE /v1/devices/{id}", { space, path }));
    if (space === null) {
      tell(words.removed(device.name));
    }
    for (const { id } of leaves ? circles : []) {
      await ask("DELETE /v1/circles/{id}", { path: { id } });
    }
    onRemoved();
  };
  return (
    <Question
      title={words.removeTitle(device.name)}
      means={[
        ...lost,
        ...(space === null ? words.removeMeans : [words.removeFrom(spaceName(space))]),
      ]}
      action={words.remove}
      onClose={onClose}
      onYes={remove}
    >
      {needsPhrase && (
        <>
          <p>{words.removeByPhrase}</p>
          <WordsField value={phrase} onText={setPhrase} />
        </>
      )}
      {circles.length > 0 && (
        <>
          <p class="soft">{words.staysInCircles(circles.map((each) => each.name).join(", "))}</p>
          <label class="notes-choice">
            <input
              type="checkbox"
              checked={leaves}
              onChange={({ currentTarget }) => setLeaves(currentTarget.checked)}
            />
            {words.leaveCircles}
          </label>
          {leaves && <p class="soft">{texts.circles.leaveMeans}</p>}
          {leaves &&
            circles.map(
              ({ id, name, successor }) =>
                successor && (
                  <p key={id} class="soft">
                    {texts.circles.onlyAdmin(name, successor)}
                  </p>
                ),
            )}
        </>
      )}
    </Question>
  );
}
