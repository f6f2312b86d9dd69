/** The rows of "Break…" and the signs of faults, in German. */
import type { FaultWords } from "../en/faults";

export const faults: FaultWords = {
  "process-frozen": {
    make: "% einfrieren",
    means: "Der Prozess bleibt, antwortet aber niemandem.",
    mend: "% fortsetzen",
    sign: "Ein Prozess ist eingefroren",
  },
  "machine-frozen": {
    make: "% einfrieren",
    means: "Alle Programme stehen still und können später weiterlaufen.",
    mend: "% fortsetzen",
    sign: "Die Maschine ist eingefroren",
  },
  shutdown: {
    make: "% herunterfahren",
    means: "Geordnet: Das Kubelet beendet erst die Pods; ohne eigene Frist in 30 s.",
    mend: "% wieder starten",
    sign: "Sie fährt herunter",
  },
  "disk-full": {
    make: "Festplatte von % füllen",
    means: "Das Kubelet löscht Images, dann beendet es Pods.",
    mend: "Festplatte von % freiräumen",
    sign: "Die Festplatte ist voll oder fast voll",
  },
  "etcd-full": {
    make: "etcd auf % füllen",
    means: "Über seiner Quota speichert etcd nichts Neues.",
    mend: "etcd auf % freiräumen",
    sign: "etcd ist voll",
  },
  "clock-skew": {
    make: "Uhr von % verstellen",
    means: "Zwei Tage vor: Tokens wirken abgelaufen.",
    mend: "Uhr von % richtig stellen",
    sign: "Die Uhr geht falsch",
  },
  "certificate-expired": {
    make: "Zertifikat von % ablaufen lassen",
    means: "Clients trauen diesem API-Server nicht mehr.",
    mend: "Zertifikat von % erneuern",
    sign: "Das Zertifikat ist abgelaufen",
  },
  "zone-outage": {
    make: "Strom in % abschalten",
    means: "Alle Maschinen dieser Zone gehen zugleich aus.",
    mend: "Strom in % anschalten",
    sign: "Die ganze Zone hat keinen Strom",
  },
  "registry-outage": {
    make: "Registry ausfallen lassen",
    means: "Pods, die ein Image laden müssen, starten nicht.",
    mend: "Registry zurückholen",
    sign: "Die Registry ist ausgefallen",
  },
  "slow-disk": {
    make: "Festplatte von % bremsen",
    means: "50-mal so langsam: Jedes Schreiben in etcd wartet.",
    mend: "Festplatte von % reparieren",
    sign: "Die Festplatte ist langsam",
  },
  "very-slow-disk": {
    make: "Festplatte von % stark bremsen",
    means: "5.000-mal so langsam: Leases können ablaufen.",
    mend: "Festplatte von % reparieren",
    sign: "Die Festplatte ist sehr langsam",
  },
  "slow-link": {
    make: "Netz von % bremsen",
    means: "Jedes Paket braucht eine halbe Sekunde länger.",
    mend: "Netz von % reparieren",
    sign: "Ihr Netz ist langsam",
  },
  "lossy-link": {
    make: "% Pakete verlieren lassen",
    means: "30 von 100 Paketen kommen nicht an.",
    mend: "Netz von % reparieren",
    sign: "Ihr Netz verliert Pakete",
  },
};
