// The button that folds a part of a screen.

import type { ComponentChildren } from "preact";

interface FoldProps {
  isOpen: boolean;
  onToggle: () => void;
  children: ComponentChildren;
}

/** The caller renders what is folded after it, while it `isOpen`. */
export function FoldButton({ isOpen, onToggle, children }: FoldProps) {
  return (
    <button type="button" class="fold" aria-expanded={isOpen} onClick={onToggle}>
      {children}
    </button>
  );
}
