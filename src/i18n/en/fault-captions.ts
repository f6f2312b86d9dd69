/** Timeline marks (inject, revert) and captions; % is the target. Loaded eagerly, unlike `faults.ts`. */
export const faultCaptions = {
  "process-frozen": {
    mark: ["freeze %", "resume %"],
    began: "% is frozen.",
    detail: "It is still there, but it answers nobody.",
    ended: "% is no longer frozen.",
  },
  "machine-frozen": {
    mark: ["freeze %", "resume %"],
    began: "% is frozen.",
    detail: "Its programs are still there, but they answer nobody.",
    ended: "% is no longer frozen.",
  },
  shutdown: {
    mark: ["shut down %", "power on %"],
    began: "% shuts down.",
    detail: "With a shutdownGracePeriod, its kubelet ends the pods first.",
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
    detail: "Reads work, but nothing new is saved.",
    ended: "etcd on % is no longer full.",
  },
  "clock-skew": {
    mark: ["wrong clock on %", "mend clock on %"],
    began: "The clock of % is wrong.",
    detail: "It checks tokens and certificates against the wrong date.",
    ended: "The clock of % is right again.",
  },
  "certificate-expired": {
    mark: ["expire certificate of %", "renew certificate of %"],
    began: "The API server’s certificate on % has expired.",
    detail: "New connections to it fail.",
    ended: "The certificate on % is valid again.",
  },
  "zone-outage": {
    mark: ["power off zone %", "power on zone %"],
    began: "% lost its power.",
    detail: "All machines of this zone went off at once.",
    ended: "% has power again.",
  },
  "registry-outage": {
    mark: ["registry down", "registry up"],
    began: "The registry is down.",
    detail: "No image can be pulled. Running programs keep running.",
    ended: "The registry answers again.",
  },
} as const;
