// Finds where the app does the job of a command that a message of the daemon names.

const COMMANDS = {
  menu: /^(open|token)\b/,
  devices: /^(pair|devices|revoke|sessions|deletions|why|sync|join CODE --again)\b/,
  folders: /^folder (list|resume(?! --sync-ignored)|add(?! \w+ --share-existing))\b/,
  sharing: /^space (join|invite|role|leave)\b/,
  backup: /^(backup|words --show)\b/,
  import: /^import\b/,
  advanced: /^(relay (add|list)|peers --add|programs)\b/,
  model: /^model --download \w/,
  conflicts: /^conflicts\b/,
  trash: /^restore-node\b/,
  circles: /^circle (invite|list|show)\b/,
};
type Place = keyof typeof COMMANDS;

export function placesOf(text: string): Place[] {
  const commands = text.split(/\bfractality (?:--space \w+ )?/).slice(1);
  const places = Object.keys(COMMANDS) as Place[];
  return places.filter((place) => commands.some((each) => COMMANDS[place].test(each)));
}
