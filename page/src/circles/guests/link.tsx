// The link of a round, on the screen and as a poster.

import type { CircleDocument, GuestsDocument } from "../../api/schema.ts";
import { copy } from "../../shell/copying.ts";
import { Button } from "../../shell/pieces.tsx";
import { usePrinter } from "./printing.ts";
import { QrCode } from "./qr_code.tsx";
import { words } from "./texts.ts";

const LONG_QUESTION = 100; // characters; the poster must stay on one page
const LOOPBACK = /^https?:\/\/(?:localhost|127\.[\d.]+|\[::1\])[:/]/;

interface RoundLinkProps {
  circle: CircleDocument;
  round: GuestsDocument;
}

export function RoundLink({ circle, round }: RoundLinkProps) {
  const printSheet = usePrinter();
  const { url } = round;
  return (
    <section>
      <h2 class="kind">{words.link}</h2>
      <QrCode text={url} name={words.qrCode} />
      <p class="guests-url">
        <a href={url} target="_blank" rel="noreferrer">
          {url}
        </a>
      </p>
      {LOOPBACK.test(url) && <p class="soft">{words.onlyHere}</p>}
      <div class="circle-invite-ways">
        <Button onClick={() => copy(url)}>{words.copyLink}</Button>
        <Button onClick={() => printSheet(<Poster circle={circle} round={round} />)}>
          {words.printPoster}
        </Button>
      </div>
    </section>
  );
}

function Poster({ circle: { name, question }, round: { url, access } }: RoundLinkProps) {
  return (
    <article class="guests-poster">
      {question && <p dir="auto">{name}</p>}
      <h1 class={question.length > LONG_QUESTION ? "guests-long" : undefined} dir="auto">
        {question || name}
      </h1>
      <QrCode text={url} name={words.qrCode} />
      <p>
        {words.scan} {access === "codes" && words.needsCode}
      </p>
      <p class="guests-url">{url}</p>
    </article>
  );
}
