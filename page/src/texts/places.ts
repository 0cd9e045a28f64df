// Finds where the app does the job of a command that a message of the daemon names.

const COMMANDS = {
  menu: /^(open|token)\b/,
  devices: /^(pair|devices|revoke|sessions|deletions|why|sync|join CODE --again)\b/,
  folders: /^folder (list|resume(?! --sync-ignored)|add(?! \w+ --share-existing))\b/,
  sharing: /^space (join|invite|role|leave)\b/,
  backup: /^(backup|words --show)\b/,
  import: /^import\b/,
  away: /^(internet|relay (add|list)|peers --map-port)\b/,
  advanced: /^(peers --add|programs)\b/,
  model: /^model --download \w/,
  conflicts: /^conflicts\b/,
  trash: /^restore-node\b/,
  circles: /^circle (invite|list|show)\b/,
};
type Place = keyof typeof COMMANDS;

/** The sections of the settings that a shared space has for itself. */
const OF_SPACE = ["folders", "devices", "away", "backup", "import", "advanced"] as const;

export function placesOf(text: string): (Place | "space")[] {
  const commands = text.split(/\bfractality /).slice(1);
  const found = (Object.keys(COMMANDS) as Place[]).flatMap((place) => {
    const isOfSpace = OF_SPACE.some((section) => section === place);
    return commands
      .filter((each) => COMMANDS[place].test(each.replace(/^--space \w+ /, "")))
      .map((each) => (isOfSpace && each.includes("--space ") ? "space" : place));
  });
  return [...new Set(found)];
}

const COMMAND =
  /(?<![^\s'„(])(?:fractality [a-z-]|--[a-z]|(?:sudo|sysctl|systemctl|chmod|chown|pip)\b)/;

/** Returns a text up to the sentence or clause with its first command. A path in that can have periods. */
export function withoutCommands(text: string): string {
  const at = text.search(COMMAND);
  return at < 0 ? text : (/^.*(?:[.?!](?= )|(?=; ))/s.exec(text.slice(0, at))?.[0] ?? "");
}
