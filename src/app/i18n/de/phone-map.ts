/** German messages for a machine, and for the map on a phone. */
import type { Translations } from "../text";

export const phoneMap: Pick<Translations["text"], "machine" | "phone"> = {
  machine: { drained: "geleert", uncordon: "Freigeben" },
  phone: {
    etcd: {
      leader: "etcd führt",
      follower: "etcd folgt",
      candidate: "kandidiert",
      "pre-candidate": "kandidiert",
      learner: "etcd-Learner",
    },
    noEtcd: "etcd gestoppt",
    leads: (parts) => `führt: ${parts}`,
    outside: "Außerhalb",
    pullPlug: "Ausschalten",
  },
};
