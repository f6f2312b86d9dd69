import type { InsideMessages } from "../../en/inside/messages";
import { markedCaption } from "../../marked-caption";
import { plural } from "../plural";

export const election: InsideMessages["election"] = {
  phases: { timeout: "Kein Leader", election: "Wahl", outcome: "Ergebnis" },
  raftRoles: { timeout: "läuft", election: "Kandidat", outcome: "Leader", other: "läuft" },
  leaseRoles: { timeout: "wartet", election: "schreibt zuerst", outcome: "Leader", other: "wartet" },
  holder: (host) => `Lease: ${host ?? "nicht erneuert"}`,
  tally: (votes, needed) => `${plural(votes, "Stimme", "Stimmen")}, ${needed} nötig`,
  writesSucceed: "Schreiben gelingt",
  writesFail: "Schreiben schlägt fehl",
  captions: {
    silent: markedCaption(
      "etcd braucht *einen neuen Leader*.",
      "Nach 1 bis 2 s ohne Heartbeat eines Leaders beginnt ein Follower eine Wahl.",
    ),
    votes: (host, votes, members, needed) =>
      markedCaption(
        `${host} bittet um Stimmen und erhält *${votes} von ${members}*.`,
        `Nötig sind ${needed}, die eigene zählt mit. Kein Mitglied wählt einen Kandidaten mit älterem Log.`,
      ),
    leads: (host) =>
      markedCaption(
        `*${host} ist Leader* und nimmt Schreibzugriffe an.`,
        "Sein Log enthält jeden bestätigten Eintrag. Es gehen keine Daten verloren.",
      ),
    minority: (up, members) =>
      markedCaption(
        `Verfügbar: nur *${up} von ${members} Mitgliedern*.`,
        "Ein Leader tritt zurück, wenn ihm keine Mehrheit antwortet.",
      ),
    tooFew: (needed) =>
      markedCaption(
        `Kein Kandidat erreicht *die nötigen ${needed} Stimmen*.`,
        "Für die Mehrheit zählen alle Mitglieder, auch die ausgefallenen.",
      ),
    noLeader: markedCaption(
      "Ohne Leader *scheitert jeder Schreibzugriff*.",
      "etcd erholt sich von selbst, sobald eine Mehrheit zurück ist.",
    ),
    expired: (component) =>
      markedCaption(
        `Kein Leader erneuert *die Lease* von ${component}.`,
        "Standardmäßig erneuert ein Leader sie alle 2 s, und nach 15 s läuft sie ab.",
      ),
    acquires: (host) =>
      markedCaption(
        `${host} *schreibt zuerst seinen Namen* in die Lease.`,
        "Es gibt keine Abstimmung. Weitere Versuche lehnt der API-Server als Konflikt ab.",
      ),
    active: (host, component) =>
      markedCaption(
        `${component} auf *${host}* beginnt zu arbeiten.`,
        "Von einem früheren Leader braucht er nichts: Der Zustand kommt vom API-Server.",
      ),
  },
};
