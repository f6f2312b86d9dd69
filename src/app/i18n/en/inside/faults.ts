/** English messages for a fault's effects on a component. */
import { markedCaption } from "../../marked-caption";
import { plural } from "../plural";

export const faults = {
  frozenFor: (name: string, seconds: number) => `${name}: frozen for ${seconds} s`,
  staleCache: (seconds: number, missed: number) =>
    `Its cache is ${seconds} s out of date and is missing ${plural(missed, "change")}.`,
  behind: (revisions: number) => `Its data is ${plural(revisions, "revision")} behind.`,
  unread: (count: number) => plural(count, "unread message"),
  nothingArrives: "This machine receives no traffic. To other machines, this looks like a partition.",
  frozen: (name: string) =>
    markedCaption(
      `${name} *is frozen*.`,
      "It does not process or respond to messages. It resumes with its old state.",
    ),
  watchWaits: "watch: events are not read",
  partner: (name: string) =>
    markedCaption(`*${name}* on this machine is frozen.`, "All work that depends on it is blocked."),
  felt: {
    shutdown: markedCaption(
      "The machine is shutting down.",
      "If it has a grace period, the kubelet terminates its pods first.",
    ),
    "disk-full": markedCaption(
      "The disk is low on space.",
      "The kubelet removes unused images, and then evicts pods.",
    ),
    "registry-outage": markedCaption(
      "The registry is down.",
      "Pulls fail. Pods that need no pull start as usual.",
    ),
    "etcd-full": markedCaption(
      "etcd is full (NOSPACE).",
      "It still serves reads and deletes, but rejects other writes.",
    ),
    "slow-disk": markedCaption("This etcd member's disk is slow.", "Every write on this member is delayed."),
    "certificate-expired": markedCaption(
      "Its certificate has expired.",
      "Clients that verify it abort the TLS handshake.",
    ),
    "clock-skew": markedCaption(
      "This machine's clock is wrong.",
      "This affects the validation of tokens and certificates, but not timers.",
    ),
    "slow-link": markedCaption("This machine's network is slow.", "Messages to and from it are delayed."),
    "lossy-link": markedCaption(
      "This machine's network loses packets.",
      "They are retransmitted, which adds latency.",
    ),
  },
};
