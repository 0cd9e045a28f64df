// How the app looks in this browser.

import { abilities } from "../api/abilities.ts";
import { dialog, hidesTitles } from "../shell/beside.ts";
import { Button } from "../shell/pieces.tsx";
import { Part } from "../shell/settings_parts.tsx";
import { chooseTheme, THEMES, theme } from "../shell/theme.ts";
import { texts } from "../texts/texts.ts";

const { settings: words, palette } = texts;

export function Appearance() {
  return (
    <>
      <Part title={words.theme} about={words.aboutTheme}>
        {THEMES.map((each) => (
          <label key={each} class="notes-choice">
            <input
              type="radio"
              name="theme"
              checked={theme.value === each}
              onChange={() => chooseTheme(each)}
            />
            {words.themes[each]}
          </label>
        ))}
      </Part>
      <Part title={words.titles} about={words.aboutTitles}>
        <label class="notes-choice">
          <input
            type="checkbox"
            checked={!hidesTitles.value}
            onChange={({ currentTarget }) => {
              hidesTitles.value = !currentTarget.checked;
            }}
          />
          {palette.does.showTitles}
        </label>
      </Part>
      {abilities.hasKeyboard && (
        <Button
          onClick={() => {
            dialog.value = "keys";
          }}
        >
          {palette.keys}
        </Button>
      )}
    </>
  );
}
