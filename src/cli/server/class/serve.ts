/** The class server: a second listener, on an address that other devices can reach. */
import type { IncomingMessage } from "node:http";
import { isIPv6 } from "node:net";
import type { Duplex } from "node:stream";
import type { ClassOffer, Role } from "../../../shared/contracts/class-offer";
import { LOG_PATH, LOG_PROTOCOL, NATS_PATH } from "../../../app/class/wire";
import { forbidden, serviceUnavailable } from "../../../kubernetes/api/requests/status";
import type { Status } from "../../../kubernetes/api/types";
import { constantTimeEqual, secret } from "../guard";
import { listen } from "../listen";
import { rejectUpgrade } from "../reject-upgrade";
import { createListener } from "./listener";
import { LogServer } from "./log-server";
import { AllowedHosts } from "./allowed-hosts";
import type { NatsUser } from "./nats-check";
import { studentByteLimiter, NatsPipe } from "./nats-pipe";
import { classSite } from "./site";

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
}

export interface ClassNats {
  /** WebSocket URL. */
  readonly server: string;
  /** The class's name in NATS. */
  readonly room: string;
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

/** Serves the page and the logs to a class, and nothing else. Rejects when the port is taken. */
export async function serveClass(options: ClassServerOptions): Promise<RunningClass> {
  const { dir, host, port, address, nats } = options;
  const logs = new LogServer(address !== undefined);
  const keys = { teacher: secret(), console: secret() };
  let names = new AllowedHosts("http://127.0.0.1", address);
  const offerFor = (role: Role): ClassOffer => {
    const user = nats && { room: nats.room, ...(role === "student" ? nats.student : nats.teacher) };
    return { role, address: names.address, ...(user && { nats: user }) };
  };
  const offerTo = (key: string | null): ClassOffer | undefined => {
    if (key === null) return offerFor("student");
    return constantTimeEqual(key, keys.console) ? { ...offerFor("console"), token: key } : undefined;
  };
  const pipe = nats && new NatsPipe(nats.server);
  const admit = (request: IncomingMessage, socket: Duplex, head: Buffer, role: Role | undefined): void => {
    if (role === undefined) rejectUpgrade(socket, FORBIDDEN);
    else if (!logs.admit(request, socket, head, role)) rejectUpgrade(socket, FULL);
  };
  const server = createListener(
    classSite(dir, () => names, offerTo),
    (request, socket, head) => {
      const { host, origin } = request.headers;
      const isOurs = names.allowsHost(host) && names.allowsOrigin(origin);
      if (isOurs && pipe && request.url === NATS_PATH) {
        pipe.proxy(request, socket, head, studentByteLimiter());
        return;
      }
      const token = tokenOf(request);
      const role =
        token === undefined ? "student" : constantTimeEqual(token, keys.console) ? "console" : undefined;
      admit(request, socket, head, isOurs && request.url === LOG_PATH ? role : undefined);
    },
    address !== undefined,
  );
  const actual = await listen(server, port, host);
  const url = `http://${isIPv6(host) ? `[${host}]` : host}:${actual}`;
  names = new AllowedHosts(url, address);
  return {
    url,
    offer: {
      ...offerFor("teacher"),
      console: `${names.address}/?console#key=${keys.console}`,
      token: keys.teacher,
    },
    admitTeacher(request, socket, head) {
      if (pipe && request.url === NATS_PATH) {
        pipe.proxy(request, socket, head);
        return;
      }
      const token = tokenOf(request);
      const isTeacher =
        request.url === LOG_PATH && token !== undefined && constantTimeEqual(token, keys.teacher);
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
function tokenOf({ headers }: IncomingMessage): string | undefined {
  const [protocol, token] = (headers["sec-websocket-protocol"] ?? "").split(",").map((part) => part.trim());
  return protocol === LOG_PROTOCOL ? token : "";
}
