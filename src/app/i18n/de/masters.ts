/** German captions for adding and removing masters. */
import type { MasterStep } from "../../../shared/contracts/masters";
import { majorityOf } from "../../../shared/kubernetes/quorum";
import { shortCommand } from "../short-command";
import type { MasterCaptions } from "../en/masters";
import { plural } from "./plural";

const STEPS: Readonly<Record<MasterStep, (host: string, joins: boolean) => string>> = {
  "create-machine": (host) => `Eine neue Maschine, ${host}, startet.`,
  "upload-certs": () => "kubeadm lädt die Zertifikate des Clusters in ein Secret.",
  "create-token": (host) => `kubeadm erstellt ein Token, mit dem ${host} beitreten darf.`,
  join: (host) => `kubeadm beginnt, ${host} in die Control Plane aufzunehmen.`,
  "update-load-balancer": (host, joins) =>
    `${host} wird im API-Load-Balancer ${joins ? "eingetragen" : "ausgetragen"}.`,
  drain: (host) => `kubectl räumt ${host}.`,
  "list-members": (host) => `etcdctl sucht die Mitglieds-ID von ${host}.`,
  "remove-member": (host) => `etcdctl fordert etcd auf, das Mitglied ${host} zu entfernen.`,
  reset: (host) => `kubeadm stoppt die Komponenten von ${host} und löscht ihre Daten.`,
  "delete-machine": (host) => `Die Maschine ${host} wird gelöscht.`,
  "delete-node": (host) => `kubectl löscht das Node-Objekt von ${host}.`,
  uncordon: (host) => `kubectl gibt ${host} wieder frei.`,
};

function quorumText(members: number): string {
  const needed = majorityOf(members);
  const tolerated = members === needed ? "keinen Ausfall" : plural(members - needed, "Ausfall", "Ausfälle");
  return `${plural(members, "Mitglied", "Mitglieder")}, ${needed} nötig: etcd verkraftet ${tolerated}.`;
}

export const masterCaptions: MasterCaptions = {
  "you-added-master": () => "Du hast einen weiteren Master angefordert.",
  "you-removed-master": ({ host }) => `Du hast das Entfernen von ${host} angefordert.`,
  "you-replaced-master": ({ host }) => `Du hast das Ersetzen von ${host} angefordert.`,
  "master-step": ({ operation, host, step, line, isRollback, lacksMember }) => {
    if (lacksMember)
      return [
        `${host} kann nicht beitreten, solange ein etcd-Mitglied fehlt.`,
        "kubeadm versucht es etwa vier Minuten lang. Starte das Mitglied, um das Warten zu beenden.",
      ];
    const sentence = (isRollback ? "Rollback: " : "") + STEPS[step](host, operation === "add" && !isRollback);
    return line === "" ? sentence : [sentence, shortCommand(line)];
  },
  "master-step-failed": ({ error, line }) => [`Der Befehl scheitert mit „${error}“`, shortCommand(line)],
  "master-procedure": ({ operation, host, outcome, error, lacksQuorum }) => {
    const verb = operation === "add" ? "hinzugefügt" : "entfernt";
    if (outcome === "cancelled") return `${host} wird nicht ${verb}, weil die vorige Änderung fehlschlug.`;
    if (lacksQuorum)
      return [
        `${host} konnte nicht ${verb} werden, weil etcd kein Quorum hat.`,
        "Eine Änderung der Mitglieder braucht deren Mehrheit.",
      ];
    if (outcome === "failed") return [`${host} konnte nicht ${verb} werden.`, error];
    return operation === "add"
      ? `${host} ist der Control Plane beigetreten.`
      : `${host} hat den Cluster verlassen.`;
  },
  "etcd-membership": ({ host, state, members }) => {
    switch (state) {
      case "learner":
        return [
          `etcd nimmt ${host} als Learner auf, der das Log kopiert.`,
          "Ein Learner hat keine Stimme, das Quorum bleibt also gleich.",
        ];
      case "in-sync":
        return [
          `Der Learner ${host} hat das Log des Leaders aufgeholt.`,
          "Er kann jetzt zum stimmberechtigten Mitglied befördert werden.",
        ];
      case "voter":
        return [`${host} ist jetzt stimmberechtigtes Mitglied von etcd.`, quorumText(members)];
      case "removed":
        return [`${host} ist kein Mitglied von etcd mehr.`, quorumText(members)];
    }
  },
};
