/** English messages for a fault's effects on a component. */
import { markedCaption } from "../../marked-caption";
import { plural } from "../plural";

export const faults = {
  frozenFor: (name: string, seconds: number) => `${name}: frozen for ${seconds} s`,
  oldCopy: (seconds: number, missed: number) =>
    `Its own copy is ${seconds} s out of date and lacks ${plural(missed, "change")}.`,
  behind: (revisions: number) => `Its data is ${plural(revisions, "revision")} behind.`,
  unread: (count: number) => plural(count, "unread message"),
  nothingArrives: "Nothing reaches this machine. To the others it looks like a cut.",
  frozen: (name: string) =>
    markedCaption(
      `${name} *is frozen*.`,
      "It reads nothing and answers nobody. When it goes on, it starts from what it knew.",
    ),
  watchWaits: "watch: nobody reads it",
  partner: (name: string) =>
    markedCaption(`*${name}* on this machine is frozen.`, "All work that needs it has to wait."),
  felt: {
    shutdown: markedCaption(
      "The machine shuts down.",
      "If it has a grace period, the kubelet ends its pods first.",
    ),
    "disk-full": markedCaption(
      "The disk is short of space.",
      "The kubelet removes unused images, and then evicts pods.",
    ),
    "registry-outage": markedCaption(
      "The registry is down.",
      "Pulls fail. Pods that need no pull start as usual.",
    ),
    "etcd-full": markedCaption(
      "etcd is full (NOSPACE).",
      "It still reads and deletes keys, but writes none.",
    ),
    "slow-disk": markedCaption("etcd's disk is slow here.", "This member waits for it with every write."),
    "certificate-expired": markedCaption(
      "Its certificate has expired.",
      "Clients that check it hang up before they ask.",
    ),
    "clock-skew": markedCaption(
      "This machine's clock is wrong.",
      "Tokens and certificates are checked by it. Timers run as usual.",
    ),
    "slow-link": markedCaption("This machine's network is slow.", "Messages to and from it come late."),
    "lossy-link": markedCaption(
      "This machine's network loses packets.",
      "They are sent again, which takes time.",
    ),
  },
};
