// Says that search by meaning lacks its model, and downloads it if the person wants that.

import { useEffect, useRef, useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import { useAnswer } from "../api/use_answer.ts";
import { loadMessages, messageOf } from "../texts/messages.ts";
import { texts } from "../texts/texts.ts";
import { tell } from "./notice.tsx";
import { Button } from "./pieces.tsx";

const ASK_MS = 400;
const PUT_OFF = "fractality-model-put-off";
const BETTER_PUT_OFF = "fractality-better-model-put-off";

interface OfferProps {
  /** The model of a circle; without it, the one of search. */
  name?: string;
  /** Whether it lies over the land, where the person can put it off for good. */
  isCard?: boolean;
}

export function ModelOffer({ name, isCard = false }: OfferProps) {
  const { value, refresh } = useAnswer("GET /v1/models", { query: { language: navigator.language } }, ({ type }) => ["embedding.progress", "node.changed"].includes(type));
  const [, setDeclined] = useState("");
  const hasModel = value?.items.find((each) => each.is_wanted)?.state === "installed";
  // The first model and a better one are each offered until that offer is declined.
  const offer = hasModel ? BETTER_PUT_OFF : PUT_OFF;
  const isPutOff = localStorage.getItem(offer) !== null;
  const maySuggest = name === undefined && !(isPutOff && hasModel);
  const suggested = maySuggest ? value?.items.find((each) => each.is_suggested) : undefined;
  const model = suggested ?? value?.items.find((each) => (name === undefined ? each.is_wanted : each.name === name));
  const before = useRef(model?.state);
  useEffect(() => {
    if (before.current === "downloading" && model?.state === "installed") {
      tell(texts.model.installed);
    }
    before.current = model?.state;
    const timer = model?.state === "downloading" ? setInterval(refresh, ASK_MS) : undefined;
    return () => clearInterval(timer);
  }, [model?.state]);
  useEffect(() => void (model?.cause && loadMessages()), [model?.cause]);
  if (model === undefined || (model.state === "installed" && !suggested) || (isCard && isPutOff)) {
    return null;
  }
  const download = async () => {
    await ask("POST /v1/models/{name}/download", { path: { name: model.name }, query: suggested ? { use: true } : {} });
    refresh();
  };
  const putOff = () => {
    localStorage.setItem(offer, "");
    setDeclined(offer);
  };
  const size = megabytes(model.size);
  const isThere = model.state === "installed";
  const forSearch = isThere ? texts.model.isThere : texts.model[hasModel ? "forLanguage" : "forSearch"](size);
  return (
    <section class={`model-offer ${isCard ? "card" : ""}`} aria-label={texts.model.name}>
      {model.state === "downloading" ? (
        <label>
          {texts.model.progress(megabytes(model.downloaded), size)}
          <progress value={model.downloaded} max={model.size} />
        </label>
      ) : (
        <>
          <p>{name === undefined ? forSearch : texts.model.forCircle(size)}</p>
          {model.cause !== null && (
            <p class="error-line" role="alert">
              {messageOf(model, "cause")}
            </p>
          )}
          <Button onClick={download}>{isThere ? texts.model.use : texts.model.download}</Button>{" "}
          {(isCard || (suggested && hasModel)) && <Button onClick={putOff}>{texts.model.notNow}</Button>}
        </>
      )}
    </section>
  );
}

function megabytes(bytes: number): number {
  return Math.round(bytes / 1e6);
}
