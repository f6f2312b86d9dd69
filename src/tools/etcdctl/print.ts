import { twoHashes } from "../../shared/encoding/hash";
import { isRecord } from "../../shared/data/record";
import { decodeBase64, encodeBase64 } from "../../shared/encoding/base64";
import { formatMicroTime } from "../../shared/time/time";
import { ETCD_VERSION } from "../../kubernetes/etcd/client/version";
import type { KeyValue, MemberInfo } from "../../kubernetes/etcd/records";
import type { ProgramIo } from "../../machine/userland/io";
import { CommandFailure, EXIT } from "./failure";
import type { Flags } from "./flags";

export type Format = "simple" | "table" | "json" | "fields";

export function formatOf(flags: Flags): Format {
  const format = flags.text("write-out") ?? "simple";
  if (format === "simple" || format === "table" || format === "json") return format;
  if (format === "fields")
    throw new CommandFailure("fields is not simulated as an output format", EXIT.badFeature);
  throw new CommandFailure("unsupported output format", EXIT.badFeature);
}

/** Renders a table like etcdctl's olekukonko/tablewriter: centered headers and right-aligned cells. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const widths = head.map((h, i) => Math.max(h.length, ...rows.map((r) => (r[i] ?? "").length)));
  const rule = `+${widths.map((w) => "-".repeat(w + 2)).join("+")}+\n`;
  const middle = (text: string, width: number): string => {
    const left = Math.floor((width - text.length) / 2);
    return " ".repeat(left) + text + " ".repeat(width - text.length - left);
  };
  const line = (cells: readonly string[], place: (text: string, width: number) => string): string =>
    `| ${widths.map((w, i) => place(cells[i] ?? "", w)).join(" | ")} |\n`;
  const body = rows.map((r) => line(r, (text, width) => text.padStart(width))).join("");
  return `${rule}${line(
    head.map((h) => h.toUpperCase()),
    middle,
  )}${rule}${body}${rule}`;
}

export const hex = (id: number): string => id.toString(16);

/** Real etcd derives the cluster ID from the initial members. The simulation uses a constant. */
const CLUSTER = 0x1a2b3c4d5e6f7;
export const CLUSTER_ID = hex(CLUSTER).padStart(16);

export interface Header {
  readonly cluster_id: number;
  readonly member_id: number;
  readonly revision: number;
  readonly raft_term: number;
}

export const header = (member: number, revision: number, term: number): Header => ({
  cluster_id: CLUSTER,
  member_id: member,
  revision,
  raft_term: term,
});

export const peerUrl = (m: MemberInfo): string => `https://${m.ip}:2380`;
export const clientUrl = (m: MemberInfo): string => `https://${m.ip}:2379`;

/** Returns fake ciphertext of the same length as the plaintext, up to 400 characters. */
function cipher(text: string): string {
  const [a, b] = twoHashes(text);
  const codes = Array.from({ length: Math.min(text.length, 400) }, (_, i) => {
    const noise = Math.imul(a ^ Math.imul(i + 1, 0x9e3779b9), 0x21f0aaad) ^ b;
    return 33 + ((noise >>> 9) % 94);
  });
  return String.fromCodePoint(...codes);
}

/** Decodes a Secret's data. Only the JSON API uses base64; etcd stores the raw bytes. */
function unwrapped(object: unknown): unknown {
  if (!isRecord(object) || object["kind"] !== "Secret" || !isRecord(object["data"])) return object;
  const entries = Object.entries(object["data"]).map(([key, text]) => [
    key,
    decodeBase64(String(text)) ?? text,
  ]);
  return { ...object, data: Object.fromEntries(entries) };
}

/** Renders a stored value as text. The simulation stores objects where real etcd stores protobuf. */
export function valueText(value: unknown): string {
  if (typeof value !== "object" || value === null) return typeof value === "string" ? value : "";
  const text = JSON.stringify(unwrapped("object" in value ? value.object : value));
  const seal = "seal" in value ? String(value.seal) : "";
  return seal === "" ? text : seal + cipher(text);
}

export const jsonKeyValue = (kv: KeyValue, withValue: boolean): object => ({
  key: encodeBase64(kv.key),
  create_revision: kv.createRevision,
  mod_revision: kv.modRevision,
  version: kv.version,
  ...(withValue ? { value: encodeBase64(valueText(kv.value)) } : {}),
  ...(kv.lease === 0 ? {} : { lease: kv.lease }),
});

/** Prints the etcd client's log line for a failed RPC. */
export function warn(io: ProgramIo, method: string, endpoint: string, error: string): void {
  const line = {
    level: "warn",
    ts: formatMicroTime(io.process.wallTime),
    logger: "etcd-client",
    caller: `v3@v${ETCD_VERSION}/retry_interceptor.go:65`,
    msg: "retrying of unary invoker failed",
    target: `etcd-endpoints://0xc000000000/${endpoint}`,
    method: `/etcdserverpb.${method}`,
    attempt: 0,
    error: `rpc error: ${error}`,
  };
  io.err(`${JSON.stringify(line)}\n`);
}
