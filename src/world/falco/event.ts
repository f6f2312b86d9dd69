/** Maps a container's syscall to Falco fields. */
import type { Syscall } from "../kit/runtime";
import { baseName } from "../kit/shared";
import { dateText, unixTime } from "../kit/shell";

export interface FalcoEvent {
  readonly syscall: Syscall;
  /** The container ID, as shown by crictl. */
  readonly id: string;
  readonly now: number;
  /** The command line of the calling process. */
  readonly command: string;
  readonly tty: boolean;
}

/** Splits the image into repository and tag, e.g. `docker.io/library/nginx` and `latest`. */
function imageOf({ syscall: { container } }: FalcoEvent): readonly [string, string] {
  const [, name = "", tag = "latest"] = /^(.*?)(?::([^/:]+))?(?:@.*)?$/.exec(container.image) ?? [];
  const parts = name.split("/");
  if (parts.length === 1) return [`docker.io/library/${name}`, tag];
  return [/[.:]|^localhost$/.test(parts[0] ?? "") ? name : `docker.io/${name}`, tag];
}

const isFile = ({ syscall }: FalcoEvent): boolean => syscall.kind === "read" || syscall.kind === "write";
const programOf = ({ command }: FalcoEvent): string => baseName(command.split(" ")[0] ?? "");

const FIELDS: Readonly<Record<string, (seen: FalcoEvent) => string | undefined>> = {
  "evt.num": () => "1",
  "evt.type": (seen) => seen.syscall.call ?? (isFile(seen) ? "openat" : "execve"),
  "evt.dir": () => "<",
  "evt.time": ({ now }) =>
    `${dateText(unixTime(now), "%T")}.${String(Math.floor(now) % 1_000_000).padStart(6, "0")}000`,
  "evt.time.s": ({ now }) => dateText(unixTime(now), "%T"),
  "evt.is_open_write": ({ syscall }) => String(syscall.kind === "write"),
  "evt.is_open_read": ({ syscall }) => String(syscall.kind === "read"),
  "evt.arg.flags": () => undefined,
  "fd.name": ({ syscall }) => syscall.path,
  "fd.directory": ({ syscall }) =>
    syscall.path === undefined ? undefined : syscall.path.replace(/\/[^/]*$/, "") || "/",
  "fd.filename": ({ syscall }) => (syscall.path === undefined ? undefined : baseName(syscall.path)),
  "fd.typechar": (seen) => (isFile(seen) ? "f" : undefined),
  "fd.num": (seen) => (isFile(seen) ? "3" : undefined),
  "proc.name": programOf,
  "proc.cmdline": ({ command }) => command,
  "proc.exepath": (seen) => `/usr/bin/${programOf(seen)}`,
  "proc.pname": () => "containerd-shim",
  "proc.tty": ({ tty }) => (tty ? "34816" : "0"),
  "user.name": ({ syscall: { uid } }) => (uid === 0 ? "root" : undefined),
  "user.uid": ({ syscall: { uid } }) => String(uid),
  "user.loginuid": () => "-1",
  "container.id": ({ id }) => id.slice(0, 12),
  "container.name": ({ syscall: { container } }) => container.name,
  "container.image": (seen) => imageOf(seen).join(":"),
  "container.image.repository": (seen) => imageOf(seen)[0],
  "container.image.tag": (seen) => imageOf(seen)[1],
  "container.privileged": ({ syscall: { container } }) => String(container.privileged === true),
  "k8s.pod.name": ({ syscall: { sandbox } }) => sandbox.name,
  "k8s.ns.name": ({ syscall: { sandbox } }) => sandbox.namespace,
};

export const FIELD_NAMES = Object.keys(FIELDS);

export const isField = (name: string): boolean =>
  Object.hasOwn(FIELDS, name) || /^proc\.(?:aname|acmdline)\[\d+\]$/.test(name);

export const fieldOf = (seen: FalcoEvent, name: string): string | undefined =>
  Object.hasOwn(FIELDS, name) ? FIELDS[name]?.(seen) : undefined;

/** Substitutes event fields in a rule's output template. */
export const formatOutput = (seen: FalcoEvent, output: string): string =>
  output
    .replaceAll("%container.info", "container_id=%container.id container_name=%container.name")
    .replaceAll(/%([a-z][\w.]*[\w](?:\[\d+\])?)/g, (_, name: string) => fieldOf(seen, name) ?? "<NA>");
