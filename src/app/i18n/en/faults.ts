/** English messages for the "Break…" menu and fault indicators. % is the target. */

export type FaultMessages = typeof faults;

export const faults = {
  "process-frozen": {
    make: "Freeze %",
    means: "The process still exists, but stops responding.",
    mend: "Resume %",
    sign: "A process is frozen",
  },
  "machine-frozen": {
    make: "Freeze %",
    means: "All its processes are suspended until you resume it.",
    mend: "Resume %",
    sign: "The machine is frozen",
  },
  shutdown: {
    make: "Shut down %",
    means: "Graceful shutdown: the kubelet first terminates the pods, within 30 s by default.",
    mend: "Start % again",
    sign: "The machine is shutting down",
  },
  "disk-full": {
    make: "Fill the disk of %",
    means: "The kubelet deletes images, then it evicts pods.",
    mend: "Free the disk of %",
    sign: "The disk is full or nearly full",
  },
  "etcd-full": {
    make: "Fill etcd on %",
    means: "etcd exceeds its quota and rejects writes.",
    mend: "Free etcd on %",
    sign: "etcd is full",
  },
  "clock-skew": {
    make: "Skew the clock of %",
    means: "The clock is two days ahead, so tokens appear expired.",
    mend: "Correct the clock of %",
    sign: "The clock is wrong",
  },
  "certificate-expired": {
    make: "Expire the certificate of %",
    means: "Clients no longer trust this API server.",
    mend: "Renew the certificate of %",
    sign: "The certificate has expired",
  },
  "zone-outage": {
    make: "Power off %",
    means: "All machines in this zone lose power at once.",
    mend: "Power on %",
    sign: "The whole zone has no power",
  },
  "registry-outage": {
    make: "Take the registry down",
    means: "Pods that need to pull an image cannot start.",
    mend: "Restore the registry",
    sign: "The registry is down",
  },
  "slow-disk": {
    make: "Slow down the disk of %",
    means: "50 times slower, which delays every etcd write.",
    mend: "Restore the disk speed of %",
    sign: "The disk is slow",
  },
  "very-slow-disk": {
    make: "Make the disk of % very slow",
    means: "5,000 times slower, so leases can expire.",
    mend: "Restore the disk speed of %",
    sign: "The disk is very slow",
  },
  "slow-link": {
    make: "Slow down the network of %",
    means: "Each packet is delayed by 500 ms.",
    mend: "Restore the network of %",
    sign: "The network is slow",
  },
  "lossy-link": {
    make: "Add packet loss to %",
    means: "30 percent of packets are dropped.",
    mend: "Restore the network of %",
    sign: "The network loses packets",
  },
};
