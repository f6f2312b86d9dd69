import { randomBytes } from "node:crypto";
import { isIP } from "node:net";
import { parseArgs } from "node:util";
import { err, ok, type Result } from "../../shared/result";
import { numberIn } from "../support/cluster-flags";
import type { NatsUser } from "../server/class/nats-check";
import type { ClassNats } from "../server/class/serve";

/** Command line options of `kubarium class`. */
export interface ClassOptions {
  /** Port of the teacher's page. The class uses the next one. */
  readonly port: number;
  readonly open: boolean;
  /** Listen address for the class. Defaults to this machine's local network address. */
  readonly host?: string;
  /** Public URL of a tunnel or reverse proxy. */
  readonly address?: string;
  /** The NATS server that carries the logs, with credentials. */
  readonly nats?: ClassNats;
  /** Replaces the students' key and code. */
  readonly renewsKey?: true;
}

/** @param command the command name to show */
export const classUsage = (command: string, open: boolean): string => `\
Host a class that students follow on their own devices.

Usage: ${command} [options]

Options:
  --port N         port of the teacher's page on 127.0.0.1 (default 4173). Students use
                   the next port. 0 selects free ports
  --host ADDRESS   address of this machine that students connect to
                   (default: its address on the local network)
  --address URL    public URL of a tunnel or reverse proxy that forwards to the students' port.
                   If the proxy runs on another machine, also set --host
  --nats ADDRESS   ws:// or wss:// URL of a NATS server that relays updates to a large class.
                   Set NATS_TEACHER and NATS_STUDENT in the environment, each as USER:PASSWORD
  --room NAME      name of this class on the NATS server (default: random). All servers
                   of a room have the same students' key and code
  --new-key        replace the students' key and code, which otherwise stay the same
  --open           open the teacher's page in a browser${open ? " (default)" : ""}
  --no-open        print the URL without opening a browser${open ? "" : " (default)"}
  -h, --help       show this help

Examples:
  ${command} --host 192.168.1.5
  ${command} --address https://class.example.org
`;

const FLAGS = {
  port: { type: "string", default: "4173" },
  host: { type: "string" },
  address: { type: "string" },
  nats: { type: "string" },
  room: { type: "string" },
  "new-key": { type: "boolean" },
  open: { type: "boolean" },
  help: { type: "boolean", short: "h" },
} as const;

const MAX_PORT = 65_534;

/** @returns the options, "help", or an error message */
export function parseClassOptions(
  args: readonly string[],
  open: boolean,
  environment: Readonly<Record<string, string | undefined>> = {},
): Result<ClassOptions | "help", string> {
  try {
    const { values } = parseArgs({ args: [...args], options: FLAGS, strict: true, allowNegative: true });
    if (values.help) return ok("help");
    const port = numberIn(values.port);
    if (!Number.isInteger(port) || port > MAX_PORT)
      return err(`port must be an integer from 0 to ${MAX_PORT}`);
    const { host } = values;
    if (host !== undefined && isIP(host) === 0)
      return err(`host must be an address of this machine, like 192.168.1.5, not ${host}`);
    const address = values.address === undefined ? undefined : originOf(values.address);
    if (values.address !== undefined && address === undefined)
      return err("address must be a URL without a path, such as https://class.example.org");
    const nats = parseNats(values, environment);
    if (typeof nats === "string") return err(nats);
    if (values["new-key"] && nats?.isNamed)
      return err("a room keeps its key: for a new one, choose another --room in place of --new-key");
    return ok({
      port,
      open: values.open ?? open,
      ...(host === undefined ? {} : { host }),
      ...(address === undefined ? {} : { address }),
      ...(nats && { nats }),
      ...(values["new-key"] && { renewsKey: true }),
    });
  } catch (error) {
    return err(error instanceof Error ? error.message : String(error));
  }
}

/** @returns undefined unless `text` is a plain HTTP(S) origin */
function originOf(text: string): string | undefined {
  if (!URL.canParse(text)) return undefined;
  const { protocol, origin, pathname, search, hash, username } = new URL(text);
  const isPlain = pathname === "/" && search === "" && hash === "" && username === "";
  return isPlain && /^https?:$/.test(protocol) ? origin : undefined;
}

/** Valid `--room` names. Dots and spaces are special in NATS. */
const NATS_NAME_PATTERN = /^[\w-]{1,40}$/;

/** @returns the settings, an error message, or undefined without `--nats` */
function parseNats(
  { nats, room }: { readonly nats?: string | undefined; readonly room?: string | undefined },
  environment: Readonly<Record<string, string | undefined>>,
): ClassNats | string | undefined {
  if (nats === undefined) return room === undefined ? undefined : "--room requires --nats";
  if (!URL.canParse(nats) || !/^wss?:$/.test(new URL(nats).protocol))
    return "nats must be a WebSocket URL, such as ws://127.0.0.1:8443";
  if (room !== undefined && !NATS_NAME_PATTERN.test(room))
    return "room may contain only letters, digits, - and _";
  const [teacher, student] = [parseUser(environment["NATS_TEACHER"]), parseUser(environment["NATS_STUDENT"])];
  if (!teacher || !student)
    return "NATS_TEACHER and NATS_STUDENT must be set in the environment, each as USER:PASSWORD";
  return {
    server: nats,
    room: room ?? randomBytes(8).toString("hex"),
    isNamed: room !== undefined,
    teacher,
    student,
  };
}

function parseUser(text = ""): NatsUser | undefined {
  const [, user, password] = /^([\w-]+):(.+)$/.exec(text) ?? [];
  return user === undefined || password === undefined ? undefined : { user, password };
}
