/** A registry that runs on the workstation itself: images are sent there, and fetched from there, over HTTP. */
import { readJson } from "../../shared/read-json";
import type { Task } from "../kernel/task";
import { SECOND } from "../kernel/time";
import type { ImageRecord } from "../node/runtime/cri/types";
import { fetchUrl } from "../userland/http";
import type { ShellIo } from "../userland/shell-io";

const LOCAL = /^(?<host>localhost|[\d.]+):(?<port>\d+)\/(?<name>[^:]+)(?::(?<tag>.+))?$/;

/** Is it a name by which each machine means itself? */
export const isLoopback = (reference: string): boolean => /^(?:localhost:|127\.)/.test(reference);

export const isLocal = (io: ShellIo, reference: string): boolean =>
  LOCAL.test(reference) && (isLoopback(reference) || reference.startsWith(`${io.process.host.ip}:`));

/** Asks for an image's manifest, or sends one. @returns what the registry has answered, or why that is no good */
export function* askLocal(
  io: ShellIo,
  reference: string,
  sent?: ImageRecord,
): Task<{ readonly manifest: unknown } | string> {
  const { host = "", port, name, tag = "latest" } = LOCAL.exec(reference)?.groups ?? {};
  const url = { scheme: "http", host, port: Number(port), path: `/v2/${name}/manifests/${tag}` } as const;
  const request = { url, ...(sent && { method: "PUT", body: JSON.stringify(sent) }) };
  const outcome = yield* fetchUrl(io.process, request, {
    names: io.place.system.names,
    timeout: 30 * SECOND,
  });
  if (!outcome.ok)
    return (
      `failed to do request: Head "http://${host}:${port}/v2/": ` +
      `dial tcp ${host === "localhost" ? "127.0.0.1" : host}: connect: connection refused`
    );
  if (outcome.status === 404) return `failed to resolve reference "${reference}": ${reference}: not found`;
  return outcome.status < 300 ? { manifest: readJson(outcome.body) } : `unexpected status: ${outcome.status}`;
}
