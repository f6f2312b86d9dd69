/** What a deed in a container is called in Falco's fields. */
import { baseName } from "../../shared/path";
import type { Deed } from "../kit/runtime";
import { dateText, unixTime } from "../kit/shell";

export interface Seen {
  readonly deed: Deed;
  /** The container's, as crictl has it. */
  readonly id: string;
  readonly now: number;
  /** The command line of who did it. */
  readonly command: string;
  readonly tty: boolean;
}

/** `docker.io/library/nginx`, `latest` */
function imageOf({ deed: { container } }: Seen): readonly [string, string] {
  const [, name = "", tag = "latest"] = /^(.*?)(?::([^/:]+))?(?:@.*)?$/.exec(container.image) ?? [];
  const parts = name.split("/");
  if (parts.length === 1) return [`docker.io/library/${name}`, tag];
  return [/[.:]|^localhost$/.test(parts[0] ?? "") ? name : `docker.io/${name}`, tag];
}

const isFile = ({ deed }: Seen): boolean => deed.kind === "read" || deed.kind === "write";
const programOf = ({ command }: Seen): string => baseName(command.split(" ")[0] ?? "");

const FIELDS: Readonly<Record<string, (seen: Seen) => string | undefined>> = {
  "evt.num": () => "1",
  "evt.type": (seen) => seen.deed.call ?? (isFile(seen) ? "openat" : "execve"),
  "evt.dir": () => "<",
  "evt.time": ({ now }) =>
    `${dateText(unixTime(now), "%T")}.${String(Math.floor(now) % 1_000_000).padStart(6, "0")}000`,
  "evt.time.s": ({ now }) => dateText(unixTime(now), "%T"),
  "evt.is_open_write": ({ deed }) => String(deed.kind === "write"),
  "evt.is_open_read": ({ deed }) => String(deed.kind === "read"),
  "evt.arg.flags": () => undefined,
  "fd.name": ({ deed }) => deed.path,
  "fd.directory": ({ deed }) =>
    deed.path === undefined ? undefined : deed.path.replace(/\/[^/]*$/, "") || "/",
  "fd.filename": ({ deed }) => (deed.path === undefined ? undefined : baseName(deed.path)),
  "fd.typechar": (seen) => (isFile(seen) ? "f" : undefined),
  "fd.num": (seen) => (isFile(seen) ? "3" : undefined),
  "proc.name": programOf,
  "proc.cmdline": ({ command }) => command,
  "proc.exepath": (seen) => `/usr/bin/${programOf(seen)}`,
  "proc.pname": () => "containerd-shim",
  "proc.tty": ({ tty }) => (tty ? "34816" : "0"),
  "user.name": ({ deed: { uid } }) => (uid === 0 ? "root" : undefined),
  "user.uid": ({ deed: { uid } }) => String(uid),
  "user.loginuid": () => "-1",
  "container.id": ({ id }) => id.slice(0, 12),
  "container.name": ({ deed: { container } }) => container.name,
  "container.image": (seen) => imageOf(seen).join(":"),
  "container.image.repository": (seen) => imageOf(seen)[0],
  "container.image.tag": (seen) => imageOf(seen)[1],
  "container.privileged": ({ deed: { container } }) => String(container.privileged === true),
  "k8s.pod.name": ({ deed: { sandbox } }) => sandbox.name,
  "k8s.ns.name": ({ deed: { sandbox } }) => sandbox.namespace,
};

export const FIELD_NAMES = Object.keys(FIELDS);

export const isField = (name: string): boolean =>
  Object.hasOwn(FIELDS, name) || /^proc\.(?:aname|acmdline)\[\d+\]$/.test(name);

export const fieldOf = (seen: Seen, name: string): string | undefined =>
  Object.hasOwn(FIELDS, name) ? FIELDS[name]?.(seen) : undefined;

/** An output with its fields filled in. */
export const told = (seen: Seen, output: string): string =>
  output
    .replaceAll("%container.info", "container_id=%container.id container_name=%container.name")
    .replaceAll(/%([a-z][\w.]*[\w](?:\[\d+\])?)/g, (_, name: string) => fieldOf(seen, name) ?? "<NA>");
