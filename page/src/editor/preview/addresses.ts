// The addresses that a note may link to or embed.

import { decoded } from "../../shell/address.ts";

export interface Target {
  /** An address in the web, or a name with perhaps `#` and a place. */
  target: string;
  isWeb: boolean;
}

export interface Embed {
  /** A name with perhaps `#` and a place, or a picture as a `data:` URL. */
  target: string;
  /** In pixels; null for as wide as there is room. */
  width: number | null;
}

export const ADDRESS = /^(?:[a-z][a-z\d+.-]*:|\/\/)/i;
const WEB = /^(?:https?:\/\/|mailto:)/i;
const DATA_PICTURE = /^data:(image\/(?:png|jpeg|gif|webp|avif|bmp|svg\+xml))((?:;[\w=-]+)*),/;

/** Returns null for addresses such as `javascript:`. */
export function targetOf(target: string): Target | null {
  const isWeb = WEB.test(target);
  return target === "" || (ADDRESS.test(target) && !isWeb) ? null : { target, isWeb };
}

export function isDataPicture(address: string): boolean {
  return DATA_PICTURE.test(address);
}

/** Returns the picture in a `data:` URL, or null for another address. A damaged one is empty. */
export function dataPicture(address: string): Blob | null {
  const [head, type = "", options = ""] = DATA_PICTURE.exec(address) ?? [];
  if (head === undefined) {
    return null;
  }
  const data = decoded(address.slice(head.length));
  try {
    const bytes = () => Uint8Array.from(atob(data), (each) => each.charCodeAt(0));
    return new Blob([options.endsWith(";base64") ? bytes() : data], { type });
  } catch {
    return new Blob([], { type });
  }
}
