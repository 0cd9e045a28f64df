// The land: every thought at the place of its meaning, lit by its energy.

import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { ask } from "../api/client.ts";
import type { ShownNode } from "../api/schema.ts";
import type { SpaceId } from "../api/space.ts";
import { changesEdges, useReading } from "../api/use_answer.ts";
import { attempt } from "../shell/notice.tsx";
import { Button } from "../shell/pieces.tsx";
import { place, goIn, addressIn } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import { Echoes } from "./echoes.tsx";
import { Focus, type Focused, focusOn } from "./focus.tsx";
import { followLooks, followMoment, followThoughts } from "./following.ts";
import { followGestures } from "./gestures.ts";
import { type Region, MOST_NAMES, namesOn } from "./labels.ts";
import { marked } from "./marked.ts";
import { hidesLinks, showsAttachments } from "./options.ts";
import { type Picture, Scene } from "./scene.ts";
import { useShownNodes } from "./shown_nodes.ts";
import { type Box, type Point, onScreen } from "./view.ts";

interface LandProps {
  space: SpaceId;
  regions: readonly Region[];
  /** The numbers of the thoughts that a filter leaves; null without one. */
  matches: readonly number[] | null;
}

export function Land({ space, regions, matches }: LandProps) {
  const element = useRef<HTMLDivElement>(null);
  const moving = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const [scene, setScene] = useState<Scene | null>(null);
  const [picture, setPicture] = useState<Picture | null>(null);
  const brightest = picture?.lights.slice(-3 * MOST_NAMES) ?? [];
  const nodes = useShownNodes(space, brightest.map(({ number }) => number));
  const options = { hasAttachments: showsAttachments.value, hasLinks: !hidesLinks.value, matches };
  const focused = useFocus(space, picture && scene);

  useLayoutEffect(() => void scene?.show(options), [scene, JSON.stringify(options)]);
  useLayoutEffect(() => {
    const [outer, inner, surface] = [element.current, moving.current, canvas.current];
    if (outer === null || inner === null || surface === null) {
      return undefined;
    }
    const made = new Scene(outer, inner, surface, frameOf, setPicture);
    setScene(made);
    const stops = [
      followThoughts(space, made),
      followMoment(space, made),
      followLooks(outer, made),
      followGestures(outer, made, (at) => void attempt(() => openAt(space, made, at))),
    ];
    return () => {
      stops.forEach((stop) => stop());
      made.end();
    };
  }, []);

  return (
    <div class="land" ref={element} role="group" aria-label={texts.land.name}>
      <div class="land-moving" ref={moving}>
        <canvas ref={canvas} aria-hidden="true" />
        {picture && <Echoes picture={picture} nodes={nodes} />}
        {picture && focused && <Focus focused={focused} view={picture.view} />}
        {picture && space === null && marked.value && <Mark picture={picture} />}
        {picture && element.current && (
          <Names space={space} picture={picture} nodes={nodes} regions={matches ? [] : regions} frame={frameOf(element.current)} />
        )}
      </div>
      {picture?.isEmpty && <p class="land-empty">{texts.home.empty}</p>}
      {scene && picture && !picture.isWhole && (
        <div class="land-whole">
          <Button onClick={() => scene.fly(null)}>{texts.land.whole}</Button>
        </div>
      )}
    </div>
  );
}

/** Opens the thought at a place of the screen. */
async function openAt(space: SpaceId, scene: Scene, at: Point): Promise<void> {
  const number = await scene.find(at);
  const [node] = number === null ? [] : (await ask("POST /v1/nodes/read", { space, body: { numbers: [number] } })).items;
  if (node !== undefined) {
    goIn(space, "thought", node.key);
  }
}

interface NamesProps {
  space: SpaceId;
  picture: Picture;
  nodes: ReadonlyMap<number, ShownNode>;
  regions: readonly Region[];
  frame: Box;
}

function Names({ space, picture, nodes, regions, frame }: NamesProps) {
  return (
    <>
      {namesOn(picture, nodes, regions, frame, widthOf).map(({ x, y, name }) => {
        const where = { left: `${x}px`, top: `${y}px`, "--light": name.light };
        return typeof name.of === "number" ? (
          <span key={name.of} class="land-region" style={where}>
            {name.text}
          </span>
        ) : (
          <a
            key={name.of}
            class="land-name"
            style={where}
            href={addressIn(space, "thought", name.of)}
            title={name.whole === name.text ? undefined : name.whole}
            dir="auto"
          >
            {name.text}
          </a>
        );
      })}
    </>
  );
}

/** The place of something that is being said. */
function Mark({ picture }: { picture: Picture }) {
  const at = onScreen(picture.view, marked.value as Point);
  return (
    <span class="land-mark" style={{ left: `${at.x}px`, top: `${at.y}px` }}>
      {texts.land.willStand}
    </span>
  );
}

/** Returns the thought that the address names, and flies to it. */
function useFocus(space: SpaceId, scene: Scene | null): Focused | null {
  const [screen, key] = place.value;
  const wasOnLand = useRef(false);
  const open = screen === "graph" ? key : undefined;
  const { value: focused } = useReading(
    open ?? "",
    async (signal) => (open === undefined ? null : focusOn(space, open, signal)),
    open === undefined ? undefined : changesEdges(open),
  );
  const found = focused?.node;
  useEffect(() => {
    if (open === undefined) {
      scene?.leave();
    } else if (found) {
      scene?.fly(found.place);
    }
  }, [scene, screen, open, found?.key]);
  useEffect(() => {
    if (screen === "graph" && open === undefined && wasOnLand.current) {
      scene?.fly(null); // somebody who is on the land has chosen it again
    }
    wasOnLand.current = screen === "graph";
  }, [place.value]);
  return focused;
}

/** Returns what the title, the filter and the strip leave free. */
function frameOf(element: HTMLElement): Box {
  const { clientWidth: width, clientHeight: height } = element;
  const [top, bottom, left, right] = matchMedia("(max-width: 1099px)").matches ? [160, 72, 12, 12] : [120, 72, 24, 24];
  return { left: left - width / 2, top: top - height / 2, right: width / 2 - right, bottom: height / 2 - bottom };
}

const ruler = new OffscreenCanvas(1, 1).getContext("2d") as OffscreenCanvasRenderingContext2D;

function widthOf(text: string, isRegion: boolean): number {
  ruler.font = isRegion ? "600 12px Inter" : "16px Newsreader";
  return ruler.measureText(isRegion ? text.toUpperCase() : text).width + (isRegion ? 2 * text.length : 0);
}
