/**
 * Rewrites what a page sends to NATS: adds the credentials, and confines a device to reading its own room. The
 * permissions of the students' NATS user cannot do that, since all rooms and consoles share it.
 */
import { natsNamesOf } from "../../../app/class/wire";
import type { NatsOffer, Role } from "../../../shared/contracts/class-offer";
import type { NatsUser } from "./nats-check";

export interface NatsAccess extends NatsOffer, NatsUser {
  readonly role: Role;
}

const END = "\r\n";
/** NATS's default `max_control_line`. */
const MAX_LINE = 4096;
/** The calls with which a page reads a stream, and that stream's name. */
const READ_CALL = /^\$JS\.API\.(?:STREAM\.INFO|CONSUMER\.(?:CREATE|INFO|DELETE|MSG\.NEXT))\.([\w-]+)(?:\.|$)/;
/** A wildcard in the first token would match the inboxes of other devices. */
const OWN_INBOX = /^\.\w+(?:\.[\w*]+)*$/;
/** A push consumer writes to any subject, regardless of permissions. Go also matches some other letters with ASCII. */
const PUSHES = /deliver_subject|[^ -~]/i;

const isInbox = (subject: string, { inbox }: NatsAccess): boolean =>
  subject.startsWith(inbox) && OWN_INBOX.test(subject.slice(inbox.length));

/** @returns the payload to publish for a device, or undefined if it may not */
function allowedPayload(subject: string, payload: string, { role, room }: NatsAccess): string | undefined {
  const names = natsNamesOf(room);
  if (subject === names.students) return role === "student" ? payload : undefined;
  const stream = READ_CALL.exec(subject)?.[1];
  if (stream !== names.stream && stream !== names.recordings) return undefined;
  // Serializing it again removes escapes and repeated keys.
  const request = payload === "" ? "" : JSON.stringify(JSON.parse(payload));
  return PUSHES.test(request) ? undefined : request;
}

/** @returns what to send for a device's operation; "" to drop it */
function confine([operation, ...args]: readonly string[], payload: string, access: NatsAccess): string {
  const [subject = ""] = args;
  if (operation === "PUB") {
    const replies = args.slice(1, -1);
    const allowed = replies.every((reply) => isInbox(reply, access))
      ? allowedPayload(subject, payload, access)
      : undefined;
    if (allowed === undefined) return "";
    return `${[operation, subject, ...replies, Buffer.byteLength(allowed)].join(" ")}${END}${allowed}${END}`;
  }
  const isAllowed =
    operation === "SUB" ? isInbox(subject, access) : ["UNSUB", "PING", "PONG"].includes(operation ?? "");
  return isAllowed ? [operation, ...args].join(" ") + END : "";
}

function withCredentials(options: string, { user, password }: NatsUser): string {
  return `CONNECT ${JSON.stringify({ ...JSON.parse(options), user, pass: password })}${END}`;
}

/** The length of the payload that follows a control line, with its line end. */
function payloadLength(words: readonly string[], maxBytes: number): number {
  if (words[0] !== "PUB" && words[0] !== "HPUB") return 0;
  const size = words.at(-1) ?? "";
  if (!/^\d+$/.test(size) || Number(size) > maxBytes) throw new Error("invalid payload size");
  return Number(size) + END.length;
}

/** Throws on invalid input, which ends the connection. */
export async function* filterOperations(
  chunks: AsyncIterable<Buffer>,
  access: NatsAccess,
  maxBytes: number,
): AsyncGenerator<Buffer> {
  let rest = Buffer.alloc(0);
  for await (const chunk of chunks) {
    rest = Buffer.concat([rest, chunk]);
    for (let lineEnd = rest.indexOf(END); lineEnd >= 0; lineEnd = rest.indexOf(END)) {
      const line = rest.toString("utf8", 0, lineEnd);
      const words = line.trim().split(/\s+/);
      const start = lineEnd + END.length;
      const end = start + payloadLength(words, maxBytes);
      if (rest.length < end) break;
      if (words[0] === "CONNECT") yield Buffer.from(withCredentials(line.slice("CONNECT".length), access));
      else if (access.role === "teacher") yield rest.subarray(0, end);
      else yield Buffer.from(confine(words, rest.toString("utf8", start, end - END.length), access));
      rest = rest.subarray(end);
    }
    if (rest.length > MAX_LINE && !rest.includes(END)) throw new Error("the control line is too long");
  }
}
