/** The class server: a second listener, on an address that other devices can reach. */
import type { IncomingMessage } from "node:http";
import { isIPv6 } from "node:net";
import type { Duplex } from "node:stream";
import type { ClassOffer, NatsOffer, Role } from "../../../shared/contracts/class-offer";
import { LOG_PATH, LOG_PROTOCOL, NATS_PATH } from "../../../app/class/wire";
import { forbidden, serviceUnavailable } from "../../../kubernetes/api/requests/status";
import type { Status } from "../../../kubernetes/api/types";
import { constantTimeEqual, secret } from "../guard";
import { listen } from "../listen";
import { rejectUpgrade } from "../reject-upgrade";
import { createListener } from "./listener";
import { LogServer } from "./log-server";
import { Admission } from "./admission";
import { AllowedHosts } from "./allowed-hosts";
import type { NatsUser } from "./nats-check";
import { NatsPipe } from "./nats-pipe";
import { classSite } from "./site";
import { studentKeyOf } from "./student-key";

export interface ClassServerOptions {
  /** The folder of the built page. */
  readonly dir: string;
  readonly host: string;
  /** The TCP port, or 0 for any free port. */
  readonly port: number;
  /** The public URL, if it differs from this server's own address. */
  readonly address?: string;
  /** If set, this NATS server carries the logs. */
  readonly nats?: ClassNats;
  /** The same seed gives the same students' key in a named room, or else at the same public URL or port. */
  readonly seed: string;
}

export interface ClassNats {
  /** WebSocket URL. */
  readonly server: string;
  /** The class's name in NATS. */
  readonly room: string;
  /** The teacher has chosen the name, so other servers may share the room. */
  readonly isNamed: boolean;
  readonly teacher: NatsUser;
  readonly student: NatsUser;
}

export interface RunningClass {
  /** Where this server listens. */
  readonly url: string;
  /** The offer for the teacher's page, which the loopback server serves. */
  readonly offer: ClassOffer & { readonly console: string };
  /** Accepts the teacher's WebSocket from the loopback server, which has checked its origin. */
  admitTeacher(request: IncomingMessage, socket: Duplex, head: Buffer): void;
  close(): Promise<void>;
}

const userOf = (nats: ClassNats, role: Role): NatsUser => (role === "teacher" ? nats.teacher : nats.student);

const natsOfferOf = (nats: ClassNats, role: Role): NatsOffer => ({
  room: nats.room,
  inbox: `_INBOX.${userOf(nats, role).user}.${nats.room}`,
});

/** Serves the page and the logs to a class, and nothing else. Rejects when the port is taken. */
export async function serveClass(options: ClassServerOptions): Promise<RunningClass> {
  const { dir, host, port, address, nats, seed } = options;
  const isProxied = address !== undefined;
  const logs = new LogServer(isProxied);
  const pipe = nats && new NatsPipe(nats.server);
  // Both are replaced as soon as the port is known.
  let names = new AllowedHosts("http://127.0.0.1", address);
  let admission = new Admission(studentKeyOf(secret(), ""), isProxied);
  const offerFor = (role: Role): ClassOffer => ({
    role,
    address: `${names.address}/#key=${admission.keys.student}`,
    code: admission.code,
    token: admission.keys[role],
    ...(nats && { nats: natsOfferOf(nats, role) }),
  });
  const offerTo = (request: Request): ClassOffer | "limited" | undefined => {
    const role = admission.roleOfRequest(request);
    return role === undefined || role === "limited" ? role : offerFor(role);
  };
  const admit = (request: IncomingMessage, socket: Duplex, head: Buffer, role: Role | undefined): void => {
    if (role && nats && request.url === NATS_PATH)
      pipe?.proxy(request, socket, head, { role, ...natsOfferOf(nats, role), ...userOf(nats, role) });
    else if (role === undefined || request.url !== LOG_PATH) rejectUpgrade(socket, FORBIDDEN);
    else if (!logs.admit(request, socket, head, role)) rejectUpgrade(socket, FULL);
  };
  const server = createListener(
    classSite(dir, () => names, offerTo),
    (request, socket, head) => {
      const isOurs = names.allowsHost(request.headers.host) && names.allowsOrigin(request.headers.origin);
      admit(request, socket, head, isOurs ? admission.roleOfKey(tokenOf(request)) : undefined);
    },
    isProxied,
  );
  const actual = await listen(server, port, host);
  const url = `http://${isIPv6(host) ? `[${host}]` : host}:${actual}`;
  names = new AllowedHosts(url, address);
  admission = new Admission(
    studentKeyOf(seed, nats?.isNamed ? nats.room : (address ?? String(actual))),
    isProxied,
  );
  return {
    url,
    offer: { ...offerFor("teacher"), console: `${names.address}/?console#key=${admission.keys.console}` },
    admitTeacher(request, socket, head) {
      const isTeacher = constantTimeEqual(tokenOf(request), admission.keys.teacher);
      admit(request, socket, head, isTeacher ? "teacher" : undefined);
    },
    async close() {
      const closed = new Promise<void>((resolve) => server.close(() => resolve()));
      logs.close();
      pipe?.close();
      server.closeAllConnections();
      await closed;
    },
  };
}

const FORBIDDEN: Status = forbidden(
  { group: "", resource: "" },
  "",
  "only the page of this class may connect",
);
const FULL: Status = serviceUnavailable("this class is full");

/** The token that a page passes as the second WebSocket subprotocol. */
function tokenOf({ headers }: IncomingMessage): string {
  const [protocol, token = ""] = (headers["sec-websocket-protocol"] ?? "")
    .split(",")
    .map((part) => part.trim());
  return protocol === LOG_PROTOCOL ? token : "";
}
