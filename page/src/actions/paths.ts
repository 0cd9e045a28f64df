// Paths in the tree of folders. Each begins with the name of its source.

export function parentOf(path: string): string {
  return path.split("/").slice(0, -1).join("/");
}

export function sourceOf(path: string): string {
  return path.split("/", 1)[0] ?? "";
}

export function lastPart(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1);
}

/** Whether a path is a folder, or is in it. */
export function isWithin(path: string, folder: string): boolean {
  return `${path}/`.startsWith(`${folder}/`);
}

/** Whether moving some paths into a folder is possible, and changes something. */
export function canMove(paths: readonly string[], to: string): boolean {
  const fits = (path: string) =>
    path === "" || (sourceOf(path) === sourceOf(to) && !isWithin(to, path));
  return paths.every(fits) && paths.some((path) => parentOf(path) !== to);
}

/** Returns the folders that have all typed words, first those whose name begins so. */
export function matching(folders: readonly string[], typed: string): string[] {
  const words = folded(typed)
    .split(/[\s/]+/)
    .filter(Boolean);
  const last = words.at(-1) ?? "";
  const rank = (path: string) => {
    const name = folded(lastPart(path));
    return name === last ? 0 : name.startsWith(last) ? 1 : 2;
  };
  const found = folders.filter((path) => words.every((word) => folded(path).includes(word)));
  return found.sort((one, other) => rank(one) - rank(other));
}

/** Returns the folder that a typed text names, null if it exists or names none. */
export function newFolder(folders: readonly string[], typed: string): string | null {
  const parts = typed
    .split("/")
    .map((part) => part.trim())
    .filter(Boolean);
  const sources = folders.filter((path) => !path.includes("/"));
  const hasSource = sources.includes(parts[0] ?? "");
  const path = (hasSource ? parts : [sources[0], ...parts]).join("/");
  const exists = folders.some((each) => folded(each) === folded(path));
  return exists || sources.length === 0 ? null : path;
}

function folded(text: string): string {
  return text.normalize("NFC").toLowerCase();
}
