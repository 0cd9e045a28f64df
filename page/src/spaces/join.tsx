// Joins a shared space by a code. What is offered is shown before the person agrees.

import { useState } from "preact/hooks";
import { type Answer, ask } from "../api/client.ts";
import { readSpaces } from "../api/spaces.ts";
import { Dialog, Form } from "../shell/dialogs.tsx";
import { Field } from "../shell/field.tsx";
import { attempt } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { goIn } from "../shell/route.ts";
import { roleName, words } from "../shell/space_names.ts";
import { texts } from "../texts/texts.ts";

type SpaceOffer = Answer<"POST /v1/spaces/joining">;

/** The button, and the dialogs that follow it. */
export function Join() {
  const [isAsking, setAsking] = useState(false);
  const [offer, setOffer] = useState<SpaceOffer | null>(null);
  return (
    <>
      <Button onClick={() => setAsking(true)}>{words.join.command}</Button>
      {offer ? (
        <Offer offer={offer} onClose={() => setOffer(null)} />
      ) : (
        isAsking && <CodeForm onOffer={setOffer} onClose={() => setAsking(false)} />
      )}
    </>
  );
}

function CodeForm(props: { onOffer: (offer: SpaceOffer) => void; onClose: () => void }) {
  const [code, setCode] = useState("");
  const [endpoint, setEndpoint] = useState("");
  const { firstRun } = texts;
  const look = async () => {
    const body = { code: code.trim(), ...(endpoint.trim() && { endpoint: endpoint.trim() }) };
    props.onOffer(await ask("POST /v1/spaces/joining", { body }));
  };
  return (
    <Form
      title={words.join.title}
      action={words.join.look}
      canSend={code.trim() !== ""}
      onSend={look}
      onClose={props.onClose}
    >
      <Field name={words.join.code} hint={words.join.codeFrom} value={code} onText={setCode} />
      <Field
        name={firstRun.address}
        hint={words.join.addressWhen}
        value={endpoint}
        onText={setEndpoint}
      />
    </Form>
  );
}

function Offer({ offer, onClose }: { offer: SpaceOffer; onClose: () => void }) {
  const [device, setDevice] = useState("");
  const accept = async () => {
    const body = device.trim() === "" ? {} : { device: device.trim() };
    const { id } = await ask("POST /v1/spaces/joining/accept", { body });
    await readSpaces();
    goIn(id, "home");
  };
  const decline = () => {
    onClose();
    return attempt(() => ask("POST /v1/spaces/joining/decline", {}));
  };
  return (
    <Dialog title={words.join.offer(offer.name)} onClose={decline}>
      <dl class="space-offer">
        <dt>{words.join.inviter}</dt>
        <dd dir="auto">{offer.inviter}</dd>
        <dt>{words.found.member}</dt>
        <dd dir="auto">{offer.member}</dd>
        <dt>{words.role}</dt>
        <dd>
          {roleName(offer.role)} <small class="soft">{words.roles[offer.role]?.means}</small>
        </dd>
      </dl>
      <Field name={words.device} hint={words.deviceHint} value={device} onText={setDevice} />
      <p class="soft">{words.join.means}</p>
      <div class="dialog-ways">
        <Button onClick={decline}>{words.join.decline}</Button>
        <Button kind="others" onClick={accept}>
          {words.join.accept}
        </Button>
      </div>
    </Dialog>
  );
}
