// The only dynamic import of the editor: Safari can end a second one early.

import { loadPart } from "../shell/loading.ts";
import type * as Editor from "./editor.ts";

let loading: Promise<typeof Editor> | undefined;

export function loadEditor(): Promise<typeof Editor> {
  loading ??= loadPart(() => import("./editor.ts"));
  return loading;
}
