// The screen around a tree: its bar, the map or outline, the panel, and the keys that only look.

import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Problem } from "../api/client.ts";
import type { Point } from "../land/view.ts";
import { mapTitle } from "../shell/beside.ts";
import { isComposing } from "../shell/composing.ts";
import { Menu, MenuButton } from "../shell/menu.tsx";
import { attempt } from "../shell/notice.tsx";
import { Button, ErrorLine, Headline } from "../shell/pieces.tsx";
import { nameOf } from "../shell/reading.ts";
import { addressTo } from "../shell/route.ts";
import { texts } from "../texts/texts.ts";
import { type Action, type ActionEntry, actionOf, chordOf, menuOf, shownKeys } from "./actions.ts";
import { Canvas, type Zooming } from "./canvas.tsx";
import { pointOf } from "./gestures.ts";
import { idOf, isOnFoldButton, keyAt, type TreeProps } from "./items.ts";
import { type Arrow, inMap, inOutline } from "./navigation.ts";
import { Outline } from "./outline.tsx";
import { isSelected, selectRange, selectSibling, toggleSelected } from "./selecting.ts";
import { loadFonts } from "./sizes.ts";
import "./styles.ts";
import { words } from "./texts.ts";
import { topicOf } from "./tree.ts";
import { isOutline, type View } from "./view.ts";
import { foldActions, viewActions } from "./view_actions.ts";

interface ViewerProps
  extends Partial<Pick<TreeProps, "field" | "cut" | "onDrop" | "found" | "others">> {
  /** Whether the map is fitted into the window even if its labels get small. */
  opensWhole?: boolean;
  view: View;
  /** What kind of map this is. */
  kind: string;
  /** Links and switches beside the title. */
  bar?: ComponentChildren;
  /** Shown below the bar. */
  banner?: ComponentChildren;
  /** What concerns the selected topic; these are in its menu. */
  actions: readonly ActionEntry[];
  /** What concerns the whole map; these are in the bar's menu. */
  mapActions?: readonly ActionEntry[];
  /** Actions that are in no menu. */
  keyActions?: readonly Action[];
  /** Actions that have a button, too. */
  buttons: readonly Action[];
  /** Gets the keys that no action has. */
  onKey?: (event: KeyboardEvent) => void;
  onTopicClick?: ((key: string, event: MouseEvent) => void) | undefined;
  onDoubleClick: () => unknown;
  /** Shown beside the map while it is open. */
  panel?: ComponentChildren;
  /** Shown above the buttons. */
  children?: ComponentChildren;
}

export function Viewer(props: ViewerProps) {
  const { view, kind, field = null, cut = null, onDrop, found, others, opensWhole = false } = props;
  const { tree, layout, selected, state } = view;
  const zooming = useRef<Zooming | null>(null);
  const [menuAt, setMenuAt] = useState<Point | null>(null);
  const title = nameOf(topicOf(tree, tree.root));
  const ofTopic: ActionEntry[] = [...props.actions, "separator", ...foldActions(view)];
  const ofMap: ActionEntry[] = [...viewActions(view, zooming), ...(props.mapActions ?? [])];
  useLayoutEffect(focusTree, [layout === null]);
  useLayoutEffect(() => {
    mapTitle.value = title;
    return () => {
      mapTitle.value = null;
    };
  }, [title]);

  const onKeyDown = (event: KeyboardEvent) => {
    const chord = chordOf(event);
    const action = actionOf([...ofTopic, ...ofMap, ...(props.keyActions ?? [])], chord);
    if (isComposing(event)) {
      return;
    } else if (action !== undefined) {
      void attempt(() => action.isDisabled || action.run());
    } else if (/^Arrow\w+$/.test(chord)) {
      goBy(view, chord as Arrow);
    } else if (chord === "Shift+ArrowDown" || chord === "Shift+ArrowUp") {
      selectSibling(view, chord === "Shift+ArrowDown" ? 1 : -1);
    } else if (chord === "Ctrl+A") {
      view.selectAll(view.rows.slice(1).map(({ topic }) => topic.key));
    } else if (chord === "Home" || chord === "End") {
      view.select(view.rows.at(chord === "Home" ? 0 : -1)?.topic.key ?? tree.root);
    } else if (chord === "ContextMenu" || chord === "Shift+F10") {
      const { left = 0, bottom = 0 } = itemOf(selected.key)?.getBoundingClientRect() ?? {};
      setMenuAt({ x: left, y: bottom });
    } else if (chord === "Escape" && state.hasPanel.value) {
      state.hasPanel.value = false;
    } else {
      return props.onKey?.(event);
    }
    event.preventDefault();
    state.reveals.value += Number(action === undefined);
  };
  // The browser would move the focus to the page. On Linux, the middle button would paste.
  const keepFocus = (event: MouseEvent) => {
    if (!(event.target instanceof HTMLTextAreaElement)) {
      event.preventDefault();
      focusTree();
    }
  };
  const onClick = (event: MouseEvent) => {
    const key = keyAt(event);
    if (key !== undefined && isOnFoldButton(event)) {
      view.setFolded(key, !state.folded.value.has(key));
    } else if (key !== undefined && (event.ctrlKey || event.metaKey || event.shiftKey)) {
      (event.shiftKey ? selectRange : toggleSelected)(view, key);
    } else if (key !== undefined) {
      view.select(key);
      props.onTopicClick?.(key, event);
    }
  };
  const onDblClick = (event: MouseEvent) => {
    if (keyAt(event) === selected.key && !isOnFoldButton(event)) {
      void attempt(props.onDoubleClick);
    }
  };
  const onContextMenu = (event: MouseEvent) => {
    const key = keyAt(event);
    if (key !== undefined) {
      event.preventDefault();
      if (!isSelected(view, key)) {
        view.select(key);
      }
      setMenuAt(pointOf(event));
    }
  };
  const treeAttributes = {
    class: "mind-map-tree",
    role: "tree",
    tabindex: 0,
    "aria-multiselectable": true,
    "aria-label": `${layout === null ? words.outline : kind}: ${title}`,
    "aria-activedescendant": idOf(selected.key),
    onKeyDown,
  };
  const shared = { view, treeAttributes, field, cut, onDrop, found, others };
  // After a button, keys go to the tree again. The action may move the focus further.
  const pressing = (run: () => unknown) => () => {
    focusTree();
    return run();
  };
  const refocusing = (entries: readonly ActionEntry[]) =>
    menuOf(
      entries.map((each) =>
        typeof each === "object" ? { ...each, run: pressing(each.run) } : each,
      ),
    );

  // The tree is last, because it takes Tab: Shift+Tab reaches all else.
  return (
    <div class="mind-map">
      <div class="mind-map-bar">
        <h1>
          <span class="kind">{kind}</span> <span dir="auto">{title}</span>
        </h1>
        {props.bar}
        <Button isPressed={isOutline.value} onClick={toggleOutline}>
          {words.outline}
        </Button>
        <MenuButton name={words.mapMenu} entries={refocusing(ofMap)} />
      </div>
      {props.banner}
      <div class="mind-map-foot">
        {props.children}
        <div class="mind-map-buttons">
          {props.buttons.map(({ name, keys: [first] = [], isDisabled = false, run }) => (
            <Button key={name} disabled={isDisabled} onClick={pressing(run)}>
              {name}{" "}
              {first && (
                <span aria-hidden="true">
                  <kbd>{shownKeys(first)}</kbd>
                </span>
              )}
            </Button>
          ))}
          <MenuButton name={words.topicMenu} entries={refocusing(ofTopic)} />
        </div>
      </div>
      {props.panel && state.hasPanel.value && <Panel view={view}>{props.panel}</Panel>}
      {/* biome-ignore lint/a11y: the tree within has the role and the keys */}
      <div
        class="mind-map-stage"
        onMouseDown={keepFocus}
        onMouseUp={(event) => event.button === 1 && keepFocus(event)}
        onClick={onClick}
        onDblClick={onDblClick}
        onContextMenu={onContextMenu}
      >
        {layout === null ? (
          <Outline {...shared} />
        ) : (
          <Canvas {...shared} layout={layout} zooming={zooming} opensWhole={opensWhole} />
        )}
      </div>
      {menuAt && (
        <Menu
          name={words.topicMenu}
          entries={menuOf(ofTopic)}
          at={menuAt}
          onClose={() => setMenuAt(null)}
        />
      )}
    </div>
  );
}

/** Stands in place of a tree that has not come, or is gone. */
export function NotLoaded({ problem }: { problem: Problem | null }) {
  return problem?.status === 404 ? (
    <>
      <Headline>{texts.thought.gone}</Headline>
      <a href={addressTo("trash")}>{texts.alive.kinds.trash.name}</a>
    </>
  ) : (
    <ErrorLine problem={problem} />
  );
}

function Panel({ view, children }: { view: View; children: ComponentChildren }) {
  const close = () => {
    view.state.hasPanel.value = false;
    focusTree();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const isFree = !event.defaultPrevented && !document.querySelector("dialog[open]");
    if (event.key === "Escape" && isFree && !isComposing(event)) {
      event.preventDefault();
      focusTree();
    }
  };
  return (
    <aside class="mind-map-panel" aria-label={words.panel} onKeyDown={onKeyDown}>
      <button type="button" class="sheet-tool" aria-label={texts.common.close} onClick={close}>
        <svg viewBox="0 0 16 16" aria-hidden="true">
          <path d="M4 4l8 8M12 4l-8 8" />
        </svg>
      </button>
      <div class="mind-map-panel-content">{children}</div>
    </aside>
  );
}

function goBy({ layout, rows, selected: { key }, select, setFolded }: View, arrow: Arrow): void {
  const move = layout === null ? inOutline(rows, key, arrow) : inMap(layout, key, arrow);
  if (move !== null) {
    "select" in move ? select(move.select) : setFolded(key, move.fold);
  }
}

function toggleOutline(): void {
  isOutline.value = !isOutline.value;
}

function itemOf(key: string): HTMLElement | null {
  return document.getElementById(idOf(key));
}

export function focusTree(): void {
  document.querySelector<HTMLElement>(".mind-map-tree")?.focus({ preventScroll: true });
}

export function hasTreeFocus(): boolean {
  return document.activeElement?.matches(".mind-map-tree") ?? false;
}

/** Whether labels can be measured. */
export function useFonts(): boolean {
  const [areLoaded, setLoaded] = useState(false);
  useEffect(() => void loadFonts().then(() => setLoaded(true)), []);
  return areLoaded;
}
