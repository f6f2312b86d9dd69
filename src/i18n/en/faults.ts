/** English messages for the "Break…" menu and fault indicators. % is the target. */

export type FaultMessages = typeof faults;

export const faults = {
  "process-frozen": {
    make: "Freeze %",
    means: "The process stays, but answers nobody.",
    mend: "Resume %",
    sign: "A process is frozen",
  },
  "machine-frozen": {
    make: "Freeze %",
    means: "All its programs stand still, and can go on later.",
    mend: "Resume %",
    sign: "The machine is frozen",
  },
  shutdown: {
    make: "Shut down %",
    means: "In order: its kubelet ends the pods first, in 30 s unless it is told otherwise.",
    mend: "Start % again",
    sign: "It is shutting down",
  },
  "disk-full": {
    make: "Fill the disk of %",
    means: "The kubelet deletes images, then it evicts pods.",
    mend: "Free the disk of %",
    sign: "The disk is full, or nearly",
  },
  "etcd-full": {
    make: "Fill etcd on %",
    means: "Over its quota, etcd saves nothing new.",
    mend: "Free etcd on %",
    sign: "etcd is full",
  },
  "clock-skew": {
    make: "Set the clock of % wrong",
    means: "Two days ahead: tokens seem to have expired.",
    mend: "Set the clock of % right",
    sign: "The clock is wrong",
  },
  "certificate-expired": {
    make: "Expire the certificate of %",
    means: "Clients no longer trust this API server.",
    mend: "Renew the certificate of %",
    sign: "The certificate has expired",
  },
  "zone-outage": {
    make: "Cut the power of %",
    means: "All machines of this zone go off at once.",
    mend: "Give % its power back",
    sign: "The whole zone has no power",
  },
  "registry-outage": {
    make: "Take the registry down",
    means: "Pods that need to pull an image cannot start.",
    mend: "Bring the registry back",
    sign: "The registry is down",
  },
  "slow-disk": {
    make: "Make the disk of % slow",
    means: "50 times as slow: each write to etcd waits.",
    mend: "Make the disk of % fast",
    sign: "The disk is slow",
  },
  "very-slow-disk": {
    make: "Make the disk of % very slow",
    means: "5,000 times as slow: leases can run out.",
    mend: "Make the disk of % fast",
    sign: "The disk is very slow",
  },
  "slow-link": {
    make: "Make the network of % slow",
    means: "Each packet takes half a second longer.",
    mend: "Mend the network of %",
    sign: "Its network is slow",
  },
  "lossy-link": {
    make: "Make % lose packets",
    means: "30 of 100 packets do not arrive.",
    mend: "Mend the network of %",
    sign: "Its network loses packets",
  },
};
