// Light or dark: as the system says, or as the person has chosen in this browser.

import { computed, signal } from "@preact/signals";

export const THEMES = ["system", "light", "dark"] as const;
export type Theme = (typeof THEMES)[number];

const NAME = "fractality-theme";
const system = matchMedia("(prefers-color-scheme: dark)");
const isSystemDark = signal(system.matches);

export const theme = signal<Theme>("system");
export const isDark = computed(() =>
  theme.value === "system" ? isSystemDark.value : theme.value === "dark",
);

export function chooseTheme(chosen: Theme): void {
  localStorage.setItem(NAME, chosen);
  apply();
}

/** Applies the stored choice, and follows the system and other tabs. */
export function followTheme(): void {
  apply();
  addEventListener("storage", apply);
  system.addEventListener("change", () => {
    isSystemDark.value = system.matches;
  });
}

function apply(): void {
  const stored = THEMES.find((each) => each === localStorage.getItem(NAME)) ?? "system";
  if (stored === "system") {
    delete document.documentElement.dataset.theme;
  } else if (stored !== theme.value) {
    document.documentElement.dataset.theme = stored;
  }
  theme.value = stored; // last, as its subscribers read the new colours
}
