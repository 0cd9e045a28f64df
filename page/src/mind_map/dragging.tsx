// Drags a branch to another place: by mouse at once, by finger after a long press.

import { type Signal, useSignal } from "@preact/signals";
import type { RefObject } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { Point } from "../land/view.ts";
import { type Drop, dropAt, positionOf, type Target } from "./drop.ts";
import type { Position } from "./edits.ts";
import { CLICK_DISTANCE, distance, pointOf } from "./gestures.ts";
import { keyAt } from "./items.ts";
import { topicName } from "./names.ts";
import type { Side } from "./tree.ts";
import type { View } from "./view.ts";

const LONG_PRESS_MS = 350;
/** Within so many pixels of an edge, the view scrolls. */
const SCROLL_ZONE = 36;
const SCROLL_PIXELS = 9;

export interface Drag {
  key: string;
  label: string;
  at: Point;
  drop: Drop | null;
}

export interface Dragging {
  drag: Signal<Drag | null>;
  /** Whether a pointer drags, or will as soon as it moves. */
  isTaken: (event: PointerEvent) => boolean;
}

interface Press {
  pointer: number;
  key: string;
  from: Point;
  isFinger: boolean;
  timer: ReturnType<typeof setTimeout> | undefined;
}

/** Without `onDrop`, nothing can be dragged. */
export function useDragging(
  frame: RefObject<HTMLElement | null>,
  view: View,
  scroll: (across: number, down: number) => void,
  onDrop: ((key: string, to: Position) => void) | undefined,
): Dragging {
  const drag = useSignal<Drag | null>(null);
  const press = useRef<Press | null>(null);
  const latest = useRef({ view, scroll, onDrop });
  latest.current = { view, scroll, onDrop };

  useEffect(() => {
    const element = frame.current as HTMLElement;
    let animation = 0;
    let hasDragged = false;

    const update = (key: string, at: Point) => {
      const { tree } = latest.current.view;
      const topic = tree.topics.get(key);
      const drop = dropAt(tree, key, targetsIn(element), at);
      drag.value = topic === undefined ? null : { key, label: topicName(topic), at, drop };
    };
    const scrollAtEdges = () => {
      if (drag.value !== null) {
        const { key, at } = drag.value;
        const { left, top, right, bottom } = element.getBoundingClientRect();
        const [across, down] = [towards(at.x, left, right), towards(at.y, top, bottom)];
        if (across !== 0 || down !== 0) {
          latest.current.scroll(SCROLL_PIXELS * across, SCROLL_PIXELS * down);
          update(key, at);
        }
        animation = requestAnimationFrame(scrollAtEdges);
      }
    };
    const begin = (key: string, at: Point) => {
      hasDragged = true;
      update(key, at);
      scrollAtEdges();
    };
    const end = () => {
      clearTimeout(press.current?.timer);
      cancelAnimationFrame(animation);
      press.current = null;
      drag.value = null;
    };

    const down = (event: PointerEvent) => {
      end(); // a second finger zooms
      hasDragged = false;
      const key = keyAt(event);
      const { view, onDrop } = latest.current;
      if (onDrop && key && key !== view.tree.root && event.isPrimary && event.button === 0) {
        const [from, isFinger] = [pointOf(event), event.pointerType === "touch"];
        const timer = isFinger ? setTimeout(() => begin(key, from), LONG_PRESS_MS) : undefined;
        press.current = { pointer: event.pointerId, key, from, isFinger, timer };
      }
    };
    const move = (event: PointerEvent) => {
      if (press.current?.pointer !== event.pointerId) {
        return;
      }
      const { key, from, isFinger } = press.current;
      if (drag.value !== null) {
        update(key, pointOf(event));
      } else if (distance(from, pointOf(event)) >= CLICK_DISTANCE) {
        isFinger ? end() : begin(key, pointOf(event));
      }
    };
    const up = () => {
      const { view, onDrop } = latest.current;
      const dropped = drag.value;
      end();
      if (dropped?.drop && [dropped, dropped.drop].every(({ key }) => view.tree.topics.has(key))) {
        onDrop?.(dropped.key, positionOf(view.tree, dropped.drop));
      }
    };
    const cancel = (event: KeyboardEvent) => {
      if (event.key === "Escape" && drag.value !== null) {
        event.preventDefault();
        end();
      }
    };
    // Else a finger would scroll the outline, or open a menu.
    const hold = (event: Event) => drag.value !== null && event.preventDefault();
    const noMenu = (event: Event) => {
      if (press.current?.isFinger) {
        event.preventDefault();
        event.stopPropagation();
      }
    };
    const noClick = (event: Event) => hasDragged && event.stopPropagation();

    const ending = new AbortController();
    const { signal } = ending;
    element.addEventListener("pointerdown", down, { signal });
    addEventListener("pointermove", move, { signal });
    addEventListener("pointerup", up, { signal });
    addEventListener("pointercancel", end, { signal });
    addEventListener("keydown", cancel, { signal, capture: true });
    element.addEventListener("touchmove", hold, { signal, passive: false });
    element.addEventListener("contextmenu", noMenu, { signal, capture: true });
    element.addEventListener("click", noClick, { signal, capture: true });
    return () => {
      ending.abort();
      end();
    };
  }, []);

  const isTaken = ({ pointerId }: PointerEvent) =>
    press.current?.pointer === pointerId && (!press.current.isFinger || drag.peek() !== null);
  return { drag, isTaken };
}

function towards(at: number, from: number, to: number): number {
  return at < from + SCROLL_ZONE ? -1 : at > to - SCROLL_ZONE ? 1 : 0;
}

function targetsIn(element: Element): Target[] {
  return [...element.querySelectorAll<HTMLElement>("[data-key] > [data-side]")].map((each) => ({
    key: each.parentElement?.dataset.key as string,
    side: each.dataset.side as Side,
    box: each.getBoundingClientRect(),
  }));
}

/** The label under the pointer, and a mark where it would land. */
export function DragMarks({ drag }: Pick<Dragging, "drag">) {
  if (drag.value === null) {
    return null;
  }
  const { label, at, drop } = drag.value;
  return (
    <div aria-hidden="true">
      {drop && (
        <div
          class={`mind-map-drop is-${drop.where}`}
          style={{
            left: `${drop.box.left}px`,
            top: `${drop.box.top}px`,
            width: `${drop.box.right - drop.box.left}px`,
            height: `${drop.box.bottom - drop.box.top}px`,
          }}
        />
      )}
      <div class="mind-map-dragged" dir="auto" style={{ left: `${at.x}px`, top: `${at.y}px` }}>
        {label}
      </div>
    </div>
  );
}
