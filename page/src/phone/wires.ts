// What carries a link: a data channel to the door of the daemon, or a WebSocket to a relay.

import { type Bytes, type Keys, doorPassword, fromBase64 } from "./sealing.ts";

/** Every daemon has this certificate (`transport/links/door.py`); it proves nothing. */
const FINGERPRINT = "5D:66:B8:86:C8:C0:12:19:07:A8:09:23:B1:19:D9:E4:41:80:7E:E9:FB:33:25:D5:4B:96:C9:CD:19:67:9A:0D";
const OPEN: unknown[] = ["open", WebSocket.OPEN];
export const OPENING_MS = 6000;
const FAREWELL_MS = 1000;
/** A daemon says something every two seconds. */
export const SILENT_MS = 6000;

/** Fails as `fetch` does without a network. */
export const broken = () => new TypeError("There is no link.");

export class Wire {
  readonly #channel: RTCDataChannel | WebSocket;
  readonly #end: () => void;
  readonly #arrived: Bytes[] = [];
  #wake = () => {};
  #isOver = false;

  constructor(channel: RTCDataChannel | WebSocket, end: () => void) {
    [this.#channel, this.#end] = [channel, end];
    channel.binaryType = "arraybuffer";
    channel.onopen = () => this.#wake();
    channel.onclose = () => this.close();
    channel.onmessage = ({ data }: MessageEvent) => {
      this.#arrived.push(new Uint8Array(data));
      this.#wake();
    };
  }

  get #isOpen(): boolean {
    return !this.#isOver && OPEN.includes(this.#channel.readyState);
  }

  /** Returns it when it is open. Until then, `signal` ends it. */
  async opened(signal?: AbortSignal, patienceMs = OPENING_MS): Promise<this> {
    const close = () => this.close();
    signal?.aborted ? close() : signal?.addEventListener("abort", close);
    await this.#until(() => this.#isOpen, patienceMs);
    signal?.removeEventListener("abort", close);
    return this;
  }

  send(message: Bytes): void {
    try {
      this.#isOpen ? this.#channel.send(message) : this.close();
    } catch {
      this.close();
    }
  }

  async receive(patienceMs = SILENT_MS): Promise<Bytes> {
    await this.#until(() => this.#arrived.length > 0, patienceMs);
    return this.#arrived.shift() as Bytes;
  }

  close(): void {
    this.#isOver = true;
    this.#end();
    this.#wake();
  }

  async #until(holds: () => boolean, patienceMs: number): Promise<void> {
    const timer = setTimeout(() => this.close(), patienceMs);
    while (!holds() && !this.#isOver) {
      await new Promise<void>((resolve) => (this.#wake = resolve));
    }
    clearTimeout(timer);
    if (!holds()) {
      throw broken();
    }
  }
}

/** Calls a daemon at all its addresses. Nobody gives us its description, so we write it. */
export async function atDoor(keys: Keys, addresses: readonly string[], signal?: AbortSignal, patienceMs?: number): Promise<Wire> {
  // Chromium keeps the networks that a document saw first: none, if it was opened in flight mode.
  const frame = document.head.appendChild(document.createElement("iframe"));
  const connection = new (frame.contentWindow as typeof window).RTCPeerConnection();
  const wire = new Wire(connection.createDataChannel("", { negotiated: true, id: 0 }), () => {
    connection.close();
    setTimeout(() => frame.remove(), FAREWELL_MS);
  });
  await connection.setLocalDescription();
  const own = /a=fingerprint:sha-256 (\S+)/.exec(connection.localDescription?.sdp ?? "")?.[1] ?? "";
  const lines = [
    ...["v=0", "o=- 1 1 IN IP4 0.0.0.0", "s=-", "t=0 0", "a=ice-lite", "a=group:BUNDLE 0"],
    ...["m=application 9 UDP/DTLS/SCTP webrtc-datachannel", "c=IN IP4 0.0.0.0", "a=mid:0", "a=setup:passive"],
    ...["a=sctp-port:5000", "a=max-message-size:16384", `a=fingerprint:sha-256 ${FINGERPRINT}`],
    `a=ice-ufrag:${own.replaceAll(":", "").toUpperCase()}`,
    `a=ice-pwd:${await doorPassword(keys)}`,
  ];
  await connection.setRemoteDescription({ type: "answer", sdp: `${lines.join("\r\n")}\r\n` });
  addresses.forEach((address, at) => {
    const [, host, port] = /^\[?(.+?)\]?:(\d+)$/.exec(address) ?? [];
    const candidate = `candidate:${at} 1 udp ${1000 - at} ${host} ${port} typ host`;
    connection.addIceCandidate({ candidate, sdpMid: "0" }).catch(() => undefined); // some take no names
  });
  return wire.opened(signal, patienceMs);
}

/** Opens `phone` or `pass` at a relay, and says the first message: a place as base64, or a pass. */
export async function atRelay(relay: string, path: string, first: string | Bytes, signal?: AbortSignal): Promise<Wire> {
  const socket = new WebSocket(`${relay.replace(/^http/, "ws")}/v1/${path}`);
  const wire = await new Wire(socket, () => socket.close()).opened(signal);
  wire.send(typeof first === "string" ? fromBase64(first) : first);
  return wire;
}

/** Asks a relay to call the daemon, and to pass a link on. */
export async function throughRelay(relay: string, place: string, signal: AbortSignal): Promise<Wire> {
  const asking = await atRelay(relay, "phone", place, signal);
  asking.send(Uint8Array.of(0));
  const answer = await asking.receive().finally(() => asking.close());
  if (answer[0] !== 1) {
    throw broken();
  }
  return atRelay(relay, "pass", answer.slice(1), signal);
}
