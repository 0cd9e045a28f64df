// The texts of erasing.

import { inLanguage } from "../texts/texts.ts";

type ByCode = Partial<Record<string, (name: string) => string>>;

export const words = inLanguage(
  {
    buttons: { thoughts: "Erase…", versions: "Erase earlier versions…", trash: "Empty the trash…" },
    titles: {
      thoughts: "Erase for good?",
      versions: "Erase the earlier versions for good?",
      trash: "Empty the trash for good?",
    },
    count: (count: number) =>
      count === 1 ? "This thought is erased:" : `These ${count} thoughts are erased:`,
    countVersions: "The present text stays. The history of this is erased:",
    more: (count: number) => `and ${count} more`,
    nothing: "There is nothing to erase.",
    reasons: {
      "former key": "under its former key",
      "other version": "other version",
      attachment: "attachment",
    } as Partial<Record<string, string>>,
    noUndo:
      "You cannot undo this here. Your other devices hide it at once, and erase their copies after 7 days.",
    erase: "Erase",
    erased: "Erased",
    remains: "Copies may remain:",
    isScrubbing: "This device is still removing its last copies.",
    close: "Close",
    pendingName: "Pending erasures",
    pending: (count: number) =>
      `This device still has a copy of what was erased from ${count === 1 ? "one thought" : `${count} thoughts`}.`,
    ofVersions: "earlier versions",
    by: (device: string) => `erased on ${device}`,
    due: (day: string) => `goes on ${day}`,
    waitsFor: { edit: "was edited meanwhile", answer: "waits for your answer" } as Partial<
      Record<string, string>
    >,
    eraseNow: "Erase now",
    eraseNowTitle: "Erase the copies on this device for good?",
    eraseNowMeans: "After that, this device cannot bring them back.",
    bringBack: "Bring back",
    broughtBack: "It is back, on all your devices.",
    /** The daemon's own sentences are English. */
    remnants: {} as ByCode,
  },
  {
    buttons: {
      thoughts: "Endgültig löschen…",
      versions: "Frühere Fassungen löschen…",
      trash: "Papierkorb leeren…",
    },
    titles: {
      thoughts: "Endgültig löschen?",
      versions: "Die früheren Fassungen endgültig löschen?",
      trash: "Den Papierkorb endgültig leeren?",
    },
    count: (count) =>
      count === 1
        ? "Dieser Gedanke wird endgültig gelöscht:"
        : `Diese ${count} Gedanken werden endgültig gelöscht:`,
    countVersions: "Der jetzige Text bleibt. Der Verlauf hiervon wird endgültig gelöscht:",
    more: (count) => `und ${count} weitere`,
    nothing: "Es gibt nichts zu löschen.",
    reasons: {
      "former key": "unter dem früheren Schlüssel",
      "other version": "andere Fassung",
      attachment: "Anhang",
    },
    noUndo:
      "Du kannst das hier nicht rückgängig machen. Deine anderen Geräte verbergen es sofort und löschen ihre Kopien nach 7 Tagen.",
    erase: "Endgültig löschen",
    erased: "Endgültig gelöscht",
    remains: "Kopien können bleiben:",
    isScrubbing: "Dieses Gerät entfernt noch seine letzten Kopien.",
    close: "Schließen",
    pendingName: "Ausstehende Löschungen",
    pending: (count) =>
      `Dieses Gerät hat noch eine Kopie dessen, was von ${count === 1 ? "einem Gedanken" : `${count} Gedanken`} endgültig gelöscht wurde.`,
    ofVersions: "frühere Fassungen",
    by: (device) => `gelöscht auf ${device}`,
    due: (day) => `wird am ${day} entfernt`,
    waitsFor: { edit: "wurde inzwischen bearbeitet", answer: "wartet auf deine Antwort" },
    eraseNow: "Jetzt löschen",
    eraseNowTitle: "Die Kopien auf diesem Gerät endgültig löschen?",
    eraseNowMeans: "Danach kann dieses Gerät sie nicht mehr zurückholen.",
    bringBack: "Zurückholen",
    broughtBack: "Es ist zurück, auf allen deinen Geräten.",
    remnants: {
      "device-pending": (name) =>
        `${name} verbirgt es und löscht seine Kopie 7 Tage, nachdem es davon erfahren hat.`,
      "device-off": (name) => `${name} hat noch nicht davon erfahren.`,
      "device-old": (name) =>
        `${name} hat eine ältere Version von Fractality und behält eine Kopie, bis du sie aktualisierst.`,
      "device-removed": (name) => `Das entfernte Gerät ${name} behält, was es hatte.`,
      relay: (name) => `Das Relay ${name} hat noch eine verschlüsselte Kopie.`,
      folder: (name) => `Der geteilte Ordner ${name} hat noch eine verschlüsselte Kopie.`,
      "notes-folder": (name) =>
        `Der Notizordner ${name} ist angehalten. Seine Datei kann es noch enthalten.`,
      backups: (name) => `Geplante Sicherungen aus der Zeit davor enthalten es: ${name}.`,
      "old-store": (name) =>
        `Der frühere Datenbestand in ${name} enthält es. Lösche ihn, wenn du ihn nicht brauchst.`,
      rewrite: () =>
        "Ungenutzte Teile der Datei des Datenbestands können bis zum nächsten Start Reste enthalten.",
      outside: () =>
        "Der Schlüssel des Gedankens und der Name seiner Datei bleiben, ebenso Exporte, deine eigenen Sicherungen, Dateien im Cache eines Browsers und was du Kreisen erzählt hast. War es ein Passwort, ändere es trotzdem.",
    },
  },
);
