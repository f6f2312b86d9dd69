/** Timeline marks (inject, revert) and captions; % is the target. Loaded eagerly, unlike `faults.ts`. */
import { LEAK_MIB_PER_SECOND } from "../../../shared/contracts/faults";

export const faultCaptions = {
  "process-frozen": {
    mark: ["freeze %", "resume %"],
    began: "% is frozen.",
    detail: "The process still exists, but does not respond.",
    ended: "% is no longer frozen.",
  },
  "machine-frozen": {
    mark: ["freeze %", "resume %"],
    began: "% is frozen.",
    detail: "Its processes still exist, but do not respond.",
    ended: "% is no longer frozen.",
  },
  shutdown: {
    mark: ["shut down %", "power on %"],
    began: "% shuts down.",
    detail: "With a shutdownGracePeriod, its kubelet terminates the pods first.",
    ended: "The shutdown of % is over.",
  },
  "disk-full": {
    mark: ["fill disk of %", "free disk of %"],
    began: "The disk of % is running out of space.",
    detail: "The kubelet deletes unused images first.",
    ended: "The disk of % has space again.",
  },
  "etcd-full": {
    mark: ["fill etcd on %", "free etcd on %"],
    began: "etcd on % is full: NOSPACE.",
    detail: "Reads work, but writes fail.",
    ended: "etcd on % is no longer full.",
  },
  "clock-skew": {
    mark: ["skew clock on %", "correct clock on %"],
    began: "The clock of % is wrong.",
    detail: "It checks tokens and certificates against the wrong date.",
    ended: "The clock of % is correct again.",
  },
  "certificate-expired": {
    mark: ["expire certificate of %", "renew certificate of %"],
    began: "The API server’s certificate on % has expired.",
    detail: "New connections to it fail.",
    ended: "The certificate on % is valid again.",
  },
  "zone-outage": {
    mark: ["power off zone %", "power on zone %"],
    began: "% lost power.",
    detail: "All machines in this zone failed at once.",
    ended: "% has power again.",
  },
  "registry-outage": {
    mark: ["registry down", "registry up"],
    began: "The registry is down.",
    detail: "Image pulls fail. Running containers are not affected.",
    ended: "The registry is available again.",
  },
} as const;

export const leakCaption = ({ pod }: { readonly pod: string }): [string, string] => [
  `You made the program in ${pod} leak memory.`,
  `It uses ${LEAK_MIB_PER_SECOND}Mi more each second, ` +
    "until it reaches its limit or the node runs out of memory.",
];
