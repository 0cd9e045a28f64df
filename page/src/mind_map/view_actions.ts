// The actions that change what is seen of a tree, and not the tree.

import type { RefObject } from "preact";
import { download } from "../shell/download.ts";
import { tell } from "../shell/notice.tsx";
import { nameOf } from "../shell/reading.ts";
import type { Action, ActionEntry } from "./actions.ts";
import type { Zooming } from "./canvas.tsx";
import { pngOf } from "./png_export.ts";
import { svgOf } from "./svg_export.tsx";
import { words } from "./texts.ts";
import { foldedBelow, type Tree, topicOf } from "./tree.ts";
import type { View } from "./view.ts";

const ZOOM_STEP = 1.25;
const LONGEST_FILE_NAME = 60;

export function foldActions({ tree, selected, state, setFolded }: View): Action[] {
  const isFolded = state.folded.value.has(selected.key);
  return [
    {
      name: isFolded ? words.unfold : words.fold,
      keys: ["Space"],
      isDisabled: selected.children.length === 0 || selected.key === tree.root,
      run: () => setFolded(selected.key, !isFolded),
    },
  ];
}

export function viewActions(view: View, zooming: RefObject<Zooming | null>): ActionEntry[] {
  const { tree, state, layout, selected } = view;
  const foldBelow = (level: number) => () => {
    state.anchor = selected.key;
    state.folded.value = foldedBelow(tree, level);
    state.reveals.value += 1;
  };
  const zoom = (factor: number) => () => zooming.current?.by(factor);
  const isMap = layout !== null;
  const savePng = async () => {
    const picture = await pngOf(svgOf(await view.wholeTree(), state.folded.peek()));
    picture ? download(picture, fileName(tree, "png")) : tell(words.tooLargeForPng);
  };
  const saveSvg = async () => {
    const content = new Blob([svgOf(await view.wholeTree())], { type: "image/svg+xml" });
    download(content, fileName(tree, "svg"));
  };
  return [
    { name: words.unfoldAll, keys: ["Alt+End"], run: foldBelow(Number.POSITIVE_INFINITY) },
    { name: words.foldAll, keys: ["Alt+Home"], run: foldBelow(1) },
    "separator",
    isMap && { name: words.zoomIn, keys: ["Ctrl++", "Ctrl+="], run: zoom(ZOOM_STEP) },
    isMap && { name: words.zoomOut, keys: ["Ctrl+-"], run: zoom(1 / ZOOM_STEP) },
    isMap && { name: words.fit, keys: ["Ctrl+0"], run: () => zooming.current?.fit() },
    "separator",
    { name: words.exportAs("PNG"), run: savePng },
    { name: words.exportAs("SVG"), run: saveSvg },
  ];
}

/** Browsers replace the characters that a file system refuses. */
export function fileName(tree: Tree, extension: string): string {
  const name = [...nameOf(topicOf(tree, tree.root))].slice(0, LONGEST_FILE_NAME).join("");
  return `${name.trim()}.${extension}`;
}
