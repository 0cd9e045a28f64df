// One field for any invitation or code. What is offered is shown before the person agrees.

import { useState } from "preact/hooks";
import { PastedFacts, usePasted } from "../actions/internet.tsx";
import { type Answer, ask } from "../api/client.ts";
import { readSpaces } from "../api/spaces.ts";
import { Join as JoinCircle } from "../circles/join.tsx";
import { JoinForm } from "../devices/join_form.tsx";
import { Dialog, Form } from "../shell/dialogs.tsx";
import { Field } from "../shell/field.tsx";
import { attempt, tell } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { goIn } from "../shell/route.ts";
import { roleName, words } from "../shell/space_names.ts";
import { texts } from "../texts/texts.ts";

type SpaceOffer = Answer<"POST /v1/spaces/joining">;

export function PasteInvitation({
  text,
  address = "",
  onClose,
}: {
  text: string;
  address?: string;
  onClose: () => void;
}) {
  const [code, setCode] = useState(text);
  const [endpoint, setEndpoint] = useState(address);
  const [offer, setOffer] = useState<SpaceOffer | null>(null);
  const pasted = usePasted(code);
  const found = pasted.value;
  if (offer !== null) {
    return <Offer offer={offer} onClose={onClose} />;
  }
  if (found?.kind === "device") {
    return <JoinForm first={code} name="" isAgain={false} onJoined={onClose} onClose={onClose} />;
  }
  if (found?.kind === "circle") {
    return (
      <Dialog title={texts.circles.enter.join} onClose={onClose}>
        <JoinCircle first={code} onClose={onClose} />
      </Dialog>
    );
  }
  if (found?.can_wait) {
    return <Offer offer={found} pasted={pasted} onClose={onClose} />;
  }
  const look = async () => {
    const body = { code: code.trim(), ...(endpoint.trim() && { endpoint: endpoint.trim() }) };
    setOffer(await ask("POST /v1/spaces/joining", { body }));
  };
  return (
    <Form
      title={texts.internet.paste}
      action={words.join.look}
      canSend={code.trim() !== ""}
      onSend={look}
      staysOpen
      onClose={onClose}
    >
      <Field name={words.join.code} hint={words.join.codeFrom} value={code} onText={setCode} />
      <PastedFacts pasted={pasted} />
      <Field
        name={texts.firstRun.address}
        hint={words.join.addressWhen}
        value={endpoint}
        onText={setEndpoint}
      />
    </Form>
  );
}

interface OfferProps {
  offer: SpaceOffer;
  /** An invitation that lasts for days; its inviter is asked only after the person agrees. */
  pasted?: ReturnType<typeof usePasted>;
  onClose: () => void;
}

function Offer({ offer, pasted, onClose }: OfferProps) {
  const [device, setDevice] = useState("");
  const accept = async () => {
    const body = device.trim() === "" ? {} : { device: device.trim() };
    const joined = pasted?.value
      ? await ask("POST /v1/spaces/requests", { body: { ...body, code: pasted.value.code } })
      : await ask("POST /v1/spaces/joining/accept", { body });
    await readSpaces();
    onClose();
    if (joined) {
      goIn(joined.id, "home");
    } else {
      tell(texts.internet.waits(offer.name, offer.inviter));
    }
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
      {pasted && <PastedFacts pasted={pasted} />}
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
