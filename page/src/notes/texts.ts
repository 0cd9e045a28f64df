// The texts of import, notes folders, export and backups.

import { figure, inLanguage } from "../texts/texts.ts";

const many = (count: number, one: string, more: string) => (count === 1 ? one : `${figure(count)} ${more}`);

const en = {
  title: "Bring your notes, and take them along.",
  more: "All of it happens on this machine.",
  import: {
    title: "Import",
    about:
      "A folder or ZIP file of Markdown notes with their pictures, single notes, tables, mind maps or graphs. If you import it again, only what changed there changes here.",
    drop: "Drop them anywhere on this page, or",
    folder: "Choose a folder",
    files: "Choose files",
    together: "Imported notes",
    busy: "Importing",
    effects: {
      new: (count: number) => `${figure(count)} new`,
      changed: (count: number) => `${figure(count)} changed`,
      merged: (count: number) => `${figure(count)} merged with your changes`,
      renamed: (count: number) => `${figure(count)} renamed`,
      removed: (count: number) => `${figure(count)} moved to the trash`,
      kept: (count: number) => `${figure(count)} gone there but kept`,
      unchanged: (count: number) => `${figure(count)} unchanged`,
    },
    items: (count: number) => (count === 0 ? "It has no note, node or edge." : `${many(count, "One item", "items")} imported.`),
    skipped: (count: number) => `${many(count, "One file", "files")} left out: hidden, or copies of other programs.`,
    failed: (count: number) => `${figure(count)} could not be imported`,
    vanished: (gone: number, known: number) => `${figure(gone)} of ${figure(known)} are gone from there. They stay here.`,
    delete: "Move them to the trash",
    show: "Show the folders",
    unknown:
      "This kind of file cannot be imported. These can: .md, .txt, .zip, .tar, .jsonl, .json, .graphml, .csv, .tsv, .opml, .mm, .canvas. To attach a file, drop it on an open thought.",
    unread: "The browser could not read it. Nothing of it was imported.",
    broken:
      "The import broke off: a file is damaged or could not be read, or the daemon has stopped. What was imported stays. You can import again: nothing is added twice.",
  },
  folders: {
    title: "Notes folders",
    about: "A folder on this machine stays in step with your thoughts, both ways. So you can go on with Obsidian or any editor. Its files are not encrypted.",
    field: "Path of a notes folder",
    like: "~/Documents/Vault",
    add: "Keep in step",
    takesNew: "New thoughts get a file there, too",
    inStep: (count: number) => `In step: ${many(count, "one note", "notes")}.`,
    busy: "Catching up.",
    pause: "Pause",
    resume: "Go on",
    leave: "Stop",
    left: "The folder is left alone now. Its files and your thoughts stay.",
    restore: "Bring them back",
    deleted: "I deleted them",
    leftOut: (count: number) => `${figure(count)} files are left out`,
    remarks: (count: number) => `${many(count, "One note is", "notes are")} synced with a remark`,
  },
  export: {
    title: "Export",
    about: "All your thoughts as one file. It is not encrypted.",
    markdown: "Markdown notes with their files",
    jsonl: "JSON Lines",
    graphml: "GraphML",
    done: "The export is among your downloads.",
  },
  backups: {
    field: "Folder for a backup each day",
    like: "A folder, best on another disk",
    add: "Back up each day",
    daily: "Gets a backup each day. The last ones of 7 days, 4 weeks and 12 months are kept.",
    failed: (cause: string) => `No backup can be written there now: ${cause}. It is tried again every ten minutes.`,
    stop: "Stop",
  },
};

export const words = inLanguage(en, {
  title: "Bring deine Notizen her, und nimm sie mit.",
  more: "All das geschieht auf diesem Rechner.",
  import: {
    title: "Import",
    about:
      "Ein Ordner oder eine ZIP-Datei mit Markdown-Notizen und ihren Bildern, einzelne Notizen, Tabellen, Mindmaps oder Graphen. Beim nächsten Import ändert sich hier nur, was sich dort geändert hat.",
    drop: "Zieh sie irgendwo auf diese Seite, oder",
    folder: "Ordner wählen",
    files: "Dateien wählen",
    together: "Importierte Notizen",
    busy: "Import läuft",
    effects: {
      new: (count) => `${figure(count)} neu`,
      changed: (count) => `${figure(count)} geändert`,
      merged: (count) => `${figure(count)} mit deinen Änderungen vereint`,
      renamed: (count) => `${figure(count)} umbenannt`,
      removed: (count) => `${figure(count)} in den Papierkorb gelegt`,
      kept: (count) => `${figure(count)} dort verschwunden, hier behalten`,
      unchanged: (count) => `${figure(count)} unverändert`,
    },
    items: (count) => (count === 0 ? "Darin ist keine Notiz, kein Knoten, keine Kante." : `${many(count, "Ein Eintrag", "Einträge")} importiert.`),
    skipped: (count) => `${many(count, "Eine Datei", "Dateien")} ausgelassen: versteckt, oder Kopien anderer Programme.`,
    failed: (count) => `${figure(count)} ließen sich nicht importieren`,
    vanished: (gone, known) => `${figure(gone)} von ${figure(known)} sind dort verschwunden. Hier bleiben sie.`,
    delete: "In den Papierkorb legen",
    show: "Ordner zeigen",
    unknown:
      "Eine solche Datei lässt sich nicht importieren. Diese schon: .md, .txt, .zip, .tar, .jsonl, .json, .graphml, .csv, .tsv, .opml, .mm, .canvas. Um eine Datei anzuhängen, zieh sie auf einen offenen Gedanken.",
    unread: "Der Browser konnte das nicht lesen. Nichts davon wurde importiert.",
    broken:
      "Der Import brach ab: Eine Datei ist beschädigt oder nicht lesbar, oder der Daemon läuft nicht mehr. Was importiert wurde, bleibt. Du kannst noch einmal importieren: Nichts wird doppelt angelegt.",
  },
  folders: {
    title: "Notizordner",
    about:
      "Ein Ordner auf diesem Rechner bleibt auf dem Stand deiner Gedanken, in beide Richtungen. So kannst du mit Obsidian oder jedem Editor weiterarbeiten. Seine Dateien sind nicht verschlüsselt.",
    field: "Pfad eines Notizordners",
    like: "~/Dokumente/Notizen",
    add: "Auf dem Stand halten",
    takesNew: "Neue Gedanken bekommen dort auch eine Datei",
    inStep: (count) => `Auf dem Stand: ${many(count, "eine Notiz", "Notizen")}.`,
    busy: "Holt auf.",
    pause: "Anhalten",
    resume: "Fortsetzen",
    leave: "Beenden",
    left: "Der Ordner wird jetzt in Ruhe gelassen. Seine Dateien und deine Gedanken bleiben.",
    restore: "Zurückholen",
    deleted: "Ich habe sie gelöscht",
    leftOut: (count) => `${figure(count)} Dateien sind ausgelassen`,
    remarks: (count) => `${many(count, "Eine Notiz ist", "Notizen sind")} mit einem Hinweis synchronisiert`,
  },
  export: {
    title: "Export",
    about: "Alle deine Gedanken in einer Datei. Sie ist nicht verschlüsselt.",
    markdown: "Markdown-Notizen mit ihren Dateien",
    jsonl: "JSON Lines",
    graphml: "GraphML",
    done: "Der Export ist bei deinen Downloads.",
  },
  backups: {
    field: "Ordner für eine Sicherung an jedem Tag",
    like: "Ein Ordner, am besten auf einem anderen Datenträger",
    add: "Jeden Tag sichern",
    daily: "Bekommt jeden Tag eine Sicherung. Die letzten von 7 Tagen, 4 Wochen und 12 Monaten bleiben.",
    failed: (cause) => `Dort lässt sich gerade keine Sicherung schreiben: ${cause}. Es wird alle zehn Minuten versucht.`,
    stop: "Beenden",
  },
});
