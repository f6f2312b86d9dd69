import type { DeckMessages } from "../en/deck";

export const deck: DeckMessages = {
  title: "Präsentation",
  own: "Deine Präsentation",
  edit: "Deine Präsentationen…",
  present: "Präsentation starten",
  kept: (position) => `Als Folie ${position} deiner Präsentation festgehalten`,
  keptHint: "Bearbeiten und starten kannst du sie unter Lehren → Deine Präsentationen.",
  tooLarge: "Die Datei ist zu groß, um sie wieder zu öffnen",
  tooLargeHint: (max) =>
    `Kubarium öffnet Dateien bis ${max} MiB. Jede Folie enthält ihre ganze Sitzung, lösche also einige Folien.`,
  opening: "Die Folie wird geöffnet",
  fromScript: "Geöffnete Präsentation",
  fromOtherTab: (title) => `${title} (aus einem anderen Tab)`,
  duplicateTitle: (title) => `${title} (Kopie)`,
  version: (fileName, number) => `${fileName} (frühere Version ${number})`,
  losesCaptions: (title, count) =>
    `Das entfernt ${count === 1 ? "1 eigenen Text" : `${count} eigene Texte`} von „${title}“. Fortfahren?`,
  notHere: "Dieser Browser hat die Präsentation nicht, die die Adresse nennt",
  notHereHint: "Ziehe ihre Datei auf die Seite, um sie zu zeigen.",
  position: (position, count) => `${position} von ${count}`,
  readPast:
    "Der Cluster lief während des Befehls weiter, also kann die Ausgabe einen späteren Schritt zeigen.",
  skipped: "übersprungen",
  overview: {
    title: "Zu einer Folie springen",
    hint: "Auf jeder Folie kannst du auch eine Nummer tippen und Enter drücken.",
    jump: (digits) => `Mit Enter zu Folie ${digits}`,
  },
  previous: "Vorherige Folie",
  next: "Nächste Folie",
  slide: {
    previous: "Vorheriger Schritt",
    next: "Nächster Schritt",
    caption: "Bildunterschrift",
    later: (span) => `${span} später`,
    served: "Nutzer werden bedient",
    right: "Richtige Antwort:",
    votes: (count) => (count === 1 ? "1 Stimme" : `${count} Stimmen`),
  },
  replay: "Ändern und abspielen",
  reset: "Zurücksetzen",
  resetHint: "Zu dieser Folie zurückkehren, wie sie geschrieben oder festgehalten wurde",
  leave: "Beenden",
  leaveHint: "Präsentation beenden und zu deiner Sitzung zurückkehren",
  end: "Das ist die letzte Folie der Präsentation",
  unknownArticle: "Diese Adresse nennt keinen Artikel. Es gibt diese:",
  unknownLecture: "Diese Adresse nennt keine Vorlesung, daher wurde die erste geöffnet",
  knownLectures: (names) => `Schreibe nach „lecture=“ einen dieser Namen: ${names}.`,
  notShown: (title) => `„${title}“ konnte nicht gezeigt werden`,
  withErrors: (positions) => `Diese Folien haben Fehler: ${positions}`,
  withErrorsHint:
    "Du siehst ihre letzte fehlerfreie Fassung, aber nur bis zum Neuladen. Korrigiere sie vor der Stunde.",
  differs: (title) => `„${title}“ sieht jetzt anders aus`,
  differsHint:
    "Eine andere Version von Kubarium hat diese Folie festgehalten. " +
    "Hier haben ihre Pods andere Nodes oder Zustände.",
  notStored: "Die Präsentation konnte in diesem Browser nicht gespeichert werden",
  notStoredHint: "Deine letzten Änderungen gibt es nur in diesem Tab. Lade die Präsentation herunter.",
  images: {
    add: "Bild hinzufügen",
    description: "Beschreibung",
    missing: (name) =>
      `Das Bild „${name}“ fehlt. Lege seine Datei hier ab, oder zusammen mit der Präsentation.`,
    remote: "Bilder werden nicht aus dem Web geladen. Speichere dieses, und füge seine Datei hier ein.",
    refused: (name) => `Das Bild „${name}“ wurde nicht hinzugefügt`,
    readOnly: "Diese Präsentation ist schreibgeschützt. Kopiere sie zuerst in deine Präsentationen.",
    noSlide: "Wähle zuerst eine Folie, oder füge eine hinzu.",
    faults: {
      format: "Eine Präsentation nimmt nur PNG-, JPEG-, WebP- und SVG-Dateien an.",
      damaged: "Die Datei ist unvollständig oder beschädigt.",
      complex: "Es hat zu viele Formen. Speichere es als PNG-Datei.",
      pixels: (width, height, max) =>
        `Es hat ${width} × ${height} Pixel, aber höchstens ${max} Millionen lassen sich verkleinern.`,
      large: (size, max) =>
        `Es braucht ${size.toLocaleString("de")} MB, erlaubt sind ${max} MB. Schneide es zu, oder nimm JPEG.`,
      deckFull: (max, count) =>
        `Eine Präsentation fasst höchstens ${count} Bilder mit zusammen ${max} MB. Entferne einige, oder teile sie.`,
    },
  },
  errors: {
    damaged: "Diese Präsentationsdatei ist unvollständig oder beschädigt. Lade oder kopiere sie erneut.",
    foreign: "Diese Datei ist keine Kubarium-Präsentation.",
    newer: (found, known) =>
      `Diese Präsentation hat Format ${found}, dieses Kubarium liest Format ${known}. Versuche eine neuere Version.`,
    refused: "Diese Präsentation ist nicht lesbar. Behebe zuerst die Fehler, die ihr Editor auflistet.",
    noAction: "Nur eine Folie nach einer Aktion hat Schritte.",
    tooMany: (max) => `Eine Präsentation kann höchstens ${max} Folien haben.`,
    badMoment: (position, field) =>
      `Das Feld „${field}“ von Folie ${position} fehlt, ist zu lang oder ungültig.`,
    noSuchMoment: (index, count) =>
      `Es gibt keine Folie mit dem Index ${index}. Der erste Index ist 0, die Länge der Präsentation ${count}.`,
  },
};
