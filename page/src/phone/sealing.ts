// The phone's side of docs/protocol/phone.md: its keys, and how it seals. All by WebCrypto.

import { AEAD_AES_256_GCM, CipherSuite, KDF_HKDF_SHA256, KEM_DHKEM_X25519_HKDF_SHA256 } from "hpke";

export type Bytes = Uint8Array<ArrayBuffer>;

/** Neither key can be exported. */
export interface Keys {
  /** Proves the phone, and signs its entries. */
  own: CryptoKeyPair;
  /** Known to the phone and its daemon. */
  secret: CryptoKey;
}

const { subtle } = crypto;
/** Each message has a key of its own. */
const ONCE = { name: "AES-GCM", iv: new Uint8Array(12) };
const NOTHING = new Uint8Array();
const SHARE_BYTES = 32;

export const utf8 = (text: string): Bytes => new TextEncoder().encode(text);
export const toBase64 = (bytes: Bytes): string => btoa(String.fromCharCode(...bytes));
export const fromBase64 = (text: string): Bytes => Uint8Array.from(atob(text), (each) => each.charCodeAt(0));

export function joined(...parts: Uint8Array[]): Bytes {
  const all = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  parts.reduce((at, part) => (all.set(part, at), at + part.length), 0);
  return all;
}

export function bigEndian(value: number, length: number): Bytes {
  return Uint8Array.from({ length }, (_, at) => Math.floor(value / 256 ** (length - 1 - at)) % 256);
}

export function secretOf(bytes: Bytes): Promise<CryptoKey> {
  return subtle.importKey("raw", bytes, "HKDF", false, ["deriveBits", "deriveKey"]);
}

/** Returns a new key of the phone; the code of an invitation is the first secret. */
export async function newKeys(code: string): Promise<Keys> {
  const own = (await subtle.generateKey("Ed25519", false, ["sign", "verify"])) as CryptoKeyPair;
  return { own, secret: await secretOf(utf8(code)) };
}

export async function doorPassword({ secret }: Keys): Promise<string> {
  const bits = await subtle.deriveBits(hkdf("phone door"), secret, 256);
  return [...new Uint8Array(bits)].map((each) => each.toString(16).padStart(2, "0")).join("");
}

/** The keys of one link, and what proves the phone on it. */
export interface Cipher {
  seal(plain: Bytes): Promise<Bytes>;
  open(sealed: Bytes): Promise<Bytes>;
  proof: { key: string; signature: string };
}

/** Agrees on the keys of a link. `exchange` sends a message, and returns the answer. */
export async function shakeHands(keys: Keys, exchange: (hello: Bytes) => Promise<Bytes>): Promise<Cipher> {
  const suite = new CipherSuite(KEM_DHKEM_X25519_HKDF_SHA256, KDF_HKDF_SHA256, AEAD_AES_256_GCM);
  const once = await suite.GenerateKeyPair();
  const hello = joined(await suite.SerializePublicKey(once.publicKey));
  const welcome = await exchange(hello);
  const info = utf8("fractality/1 phone welcome");
  const fresh = await suite.Open(once, welcome.slice(0, SHARE_BYTES), welcome.slice(SHARE_BYTES), { info });
  const transcript = await sha256(joined(hello, welcome));
  const key = await secretOf(new Uint8Array(await subtle.deriveBits(hkdf("phone link", transcript, joined(fresh)), keys.secret, 256)));
  const publicKey = new Uint8Array(await subtle.exportKey("raw", keys.own.publicKey));
  let [sent, received] = [0, 0];
  return {
    seal: (plain) => crypt("encrypt", key, hkdf("phone says", bigEndian(sent++, 8)), plain),
    open: (sealed) => crypt("decrypt", key, hkdf("daemon says", bigEndian(received++, 8)), sealed),
    proof: { key: toBase64(publicKey), signature: toBase64(await sign(keys, "phone link", transcript)) },
  };
}

/** Returns an entry of the outbox with its signature before it, which only its space accepts. */
export async function signed(keys: Keys, entry: Bytes, space = ""): Promise<Bytes> {
  return joined(await sign(keys, "phone entry", await sha256(joined(utf8(space), entry))), entry);
}

/** Returns a part of an entry as a relay may keep it. */
export async function sealItem({ secret }: Keys, name: Bytes, part: Bytes): Promise<Bytes> {
  const salt = crypto.getRandomValues(new Uint8Array(16));
  return joined(salt, await crypt("encrypt", secret, hkdf("phone outbox", name, salt), part));
}

function hkdf(label: string, context: Bytes = NOTHING, salt: Bytes = NOTHING): HkdfParams {
  return { name: "HKDF", hash: "SHA-256", salt, info: joined(utf8(`fractality/1 ${label}\0`), context) };
}

async function crypt(way: "encrypt" | "decrypt", secret: CryptoKey, purpose: HkdfParams, bytes: Bytes): Promise<Bytes> {
  const key = await subtle.deriveKey(purpose, secret, { name: "AES-GCM", length: 256 }, false, [way]);
  return new Uint8Array(await subtle[way](ONCE, key, bytes));
}

async function sign({ own }: Keys, domain: string, message: Bytes): Promise<Bytes> {
  return new Uint8Array(await subtle.sign("Ed25519", own.privateKey, joined(utf8(`fractality/1 ${domain}\0`), message)));
}

async function sha256(bytes: Bytes): Promise<Bytes> {
  return new Uint8Array(await subtle.digest("SHA-256", bytes));
}
