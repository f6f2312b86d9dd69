/** German messages for the workstation's browser. */
import type { BrowserMessages } from "../en/browser";

export const browser: BrowserMessages = {
  label: "Browser der Workstation",
  page: "Die Seite",
  address: "Adresse",
  back: "Zurück",
  reload: "Neu laden",
  close: "Browser schließen (Esc)",
  loading: "Warten auf die Antwort…",
  plain: "ohne Skripte, Bilder und verlinkte Stile gezeigt",
  cut: "nur der Anfang wird gezeigt; curl holt alles",
  hosts: "Die Workstation kennt diesen Namen nicht. Diese Zeile im Terminal nennt ihn ihr:",
  about: "Dieser Browser läuft auf der simulierten Workstation. Er erreicht, was curl dort erreicht.",
  ways: "Wege in den Cluster",
  noWays: "Noch ist kein Service von außen erreichbar.",
  forward: "Andere Services antworten unter localhost:8080, sobald dieser Port weitergeleitet ist:",
  failed: "Diese Seite ist nicht erreichbar",
  noAddress: "Das ist keine Adresse einer Webseite.",
  untrusted: "Der Browser traut diesem Zertifikat nicht",
  anyway: "Trotzdem weiter",
  user: "Benutzer",
  password: "Passwort",
  passwordKept:
    "Tippe kein echtes Passwort. Es bleibt in der Sitzung und gelangt in Links, Dateien und an eine Klasse.",
  logIn: "Anmelden",
};
