// The sections of the settings. Their names are the second part of the address.

import { abilities } from "../api/abilities.ts";

const ALL = [
  "folders",
  "devices",
  "sharing",
  "away",
  "backup",
  "import",
  "appearance",
  "general",
  "advanced",
] as const;
export type Section = (typeof ALL)[number];

export function sections(): readonly [Section, ...Section[]] {
  return abilities.canAdminister ? ALL : ["devices", "sharing", "appearance"];
}
