// A sealed link with the daemon, which carries requests to its API (docs/protocol/phone.md).

import { PROTOCOL, checkProtocol } from "./protocol.ts";
import { type Bytes, type Cipher, type Keys, bigEndian, joined, shakeHands, utf8 } from "./sealing.ts";
import { database } from "./storage.ts";
import { SILENT_MS, type Wire, broken } from "./wires.ts";

const [PROOF, STANDING, PING, HEAD, PART, TAKEN, END, CANCEL, REFUSED] = [0, 1, 2, 3, 4, 5, 6, 7, 8];
const PART_BYTES = 16_000;
const WINDOW_PARTS = 16;
const MOST_OPEN = 32;
const PING_MS = 5000;
const WITHOUT_BODY = [204, 304];

/** What the daemon says first, and again when it changes. */
export interface Standing {
  state: "asking" | "paired" | "ended";
  check?: string;
  secret?: string;
  addresses?: string[];
  relays?: Record<string, string>;
}

const parsed = (content: Bytes) => JSON.parse(new TextDecoder().decode(content));

export class Link {
  readonly #wire: Wire;
  readonly #cipher: Cipher;
  /** What takes the frames of each open request. */
  readonly #open = new Map<number, (kind: number, content?: Bytes) => void>();
  readonly #waiting: (() => void)[] = [];
  #sending = Promise.resolve();
  #count = 0;
  #heard = Date.now();
  readonly #ending = new AbortController();
  readonly ended = this.#ending.signal;

  private constructor(wire: Wire, cipher: Cipher) {
    [this.#wire, this.#cipher] = [wire, cipher];
  }

  /** Returns a link, and what the daemon said first: by that it has proved itself. */
  static async over(wire: Wire, keys: Keys): Promise<[Link, Standing]> {
    try {
      const cipher = await shakeHands(keys, (hello) => (wire.send(hello), wire.receive()));
      const [link, outbox] = [new Link(wire, cipher), await (await database()).get("id", 0)];
      link.#send(PROOF, 0, utf8(JSON.stringify({ ...cipher.proof, outbox, protocol: PROTOCOL, agent: navigator.userAgent.slice(0, 512) })));
      const first = await cipher.open(await wire.receive());
      const standing = first[0] === REFUSED ? { protocol: first[5] } : parsed(first.subarray(5));
      if (standing.state !== "ended") {
        checkProtocol(standing.protocol);
      }
      return [link, standing];
    } catch {
      wire.close();
      throw broken();
    }
  }

  /** Whether it is silent for too long. The timers of a phone stand still while it sleeps. */
  get isStale(): boolean {
    return Date.now() - this.#heard > SILENT_MS;
  }

  /** Receives until the link ends. */
  async run(onStanding: (standing: Standing) => unknown): Promise<void> {
    const pinging = setInterval(() => this.#send(PING, 0), PING_MS);
    try {
      for (;;) {
        const frame = await this.#cipher.open(await this.#wire.receive());
        const [kind = PING, content] = [frame[0], frame.subarray(5)];
        this.#heard = Date.now();
        if (kind === STANDING) {
          await onStanding(parsed(content));
        } else {
          this.#open.get(new DataView(frame.buffer).getUint32(1))?.(kind, content);
        }
      }
    } catch {
      clearInterval(pinging); // it has ended, or somebody has changed a message
      this.#ending.abort();
      this.close();
      [...this.#open.values()].forEach((take) => take(CANCEL));
    }
  }

  close(): void {
    this.#wire.close();
  }

  /** Asks the API, as `fetch` does. */
  async fetch(path: string, { method = "GET", headers, body, signal }: RequestInit = {}): Promise<Response> {
    const bytes = new Uint8Array(body ? await new Response(body).arrayBuffer() : []);
    while (this.#open.size >= MOST_OPEN) {
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
    }
    signal?.throwIfAborted();
    if (this.ended.aborted) {
      throw broken();
    }
    const head = { method, path, size: bytes.length, headers: Object.fromEntries(new Headers(headers)) };
    return new Promise((resolve, reject) => this.#request(head, bytes, { resolve, reject, signal }));
  }

  #request(head: object, body: Bytes, { resolve, reject, signal }: Asker): void {
    const number = ++this.#count;
    let sent = 0;
    let answer: ReadableStreamDefaultController<Bytes>;
    const sendPart = () => sent < body.length && this.#send(PART, number, body.subarray(sent, (sent += PART_BYTES)));
    const forget = () => {
      signal?.removeEventListener("abort", cancel);
      this.#waiting.splice(0).forEach((wake) => wake());
      return this.#open.delete(number);
    };
    const fail = (error: unknown) => (reject(error), answer.error(error));
    const cancel = () => forget() && (this.#send(CANCEL, number), fail(signal?.reason));
    const stream = new ReadableStream<Bytes>({ start: (made) => void (answer = made), cancel: () => void cancel() });
    signal?.addEventListener("abort", cancel);
    this.#open.set(number, (kind, content = new Uint8Array()) => {
      if (kind === HEAD) {
        const said = parsed(content);
        resolve(new Response(WITHOUT_BODY.includes(said.status) ? null : stream, said));
      } else if (kind === PART) {
        answer.enqueue(content);
      } else if (kind === TAKEN) {
        sendPart();
      } else if (forget()) {
        kind === END ? answer.close() : fail(broken());
      }
    });
    this.#send(HEAD, number, utf8(JSON.stringify(head)));
    Array.from({ length: WINDOW_PARTS }, sendPart);
  }

  #send(kind: number, request: number, content: Bytes = new Uint8Array()): void {
    const sealed = this.#cipher.seal(joined(Uint8Array.of(kind), bigEndian(request, 4), content));
    this.#sending = this.#sending.then(async () => this.#wire.send(await sealed));
  }
}

interface Asker {
  resolve: (response: Response) => void;
  reject: (error: unknown) => void;
  signal: AbortSignal | null | undefined;
}
