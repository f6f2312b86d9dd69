/** kubeadm's access to a running cluster and its stored configuration. */
import { err, ok, type Result } from "../../shared/result";
import { resolvePath } from "../../shared/text/path";
import { configMaps } from "../../kubernetes/api/kinds/config-map";
import { holderOf } from "../../shared/pki/holder";
import { readYaml } from "../../kubernetes/api/text/yaml";
import { RestClient } from "../../kubernetes/client/rest-client";
import type { Task } from "../../machine/kernel/task";
import { SECOND } from "../../machine/kernel/time";
import { resolve } from "../../machine/userland/network/resolver";
import type { ShellIo } from "../../machine/userland/shell/shell-io";
import { ADMIN_CONF } from "../bootstrap/certificates";
import { isPort } from "./phases";

export const API_CALL = { timeout: 10 * SECOND };
export const READING_CONFIGURATION =
  'Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...';

export function* adminClient(io: ShellIo, path = ADMIN_CONF): Task<Result<RestClient, string>> {
  const text = io.files.read(resolvePath(io.cwd, path));
  if (text === undefined)
    return err(`failed to load admin kubeconfig: open ${path}: no such file or directory`);
  const [, server = "", port = ""] = /server: https:\/\/([^\s:]+):(\d+)/.exec(text) ?? [];
  const identity = holderOf(/client-certificate-data: (\S+)/.exec(text)?.[1] ?? "");
  if (!isPort(port) || identity === undefined)
    return err(`failed to load admin kubeconfig: ${path} lacks a server or a client certificate`);
  const found = yield* resolve(io.process, server, io.place.system.names);
  if (!found.ok) return err(`dial tcp: lookup ${server}: no such host`);
  return ok(
    new RestClient(io.process, {
      ip: found.value.address,
      port: Number(port),
      identity,
      userAgent: "kubeadm",
    }),
  );
}

/** Reads the ClusterConfiguration in `kubeadm-config`. */
export function* fetchConfiguration(client: RestClient): Task<Result<unknown, string>> {
  const found = yield* client.get(configMaps, "kube-system", "kubeadm-config", API_CALL);
  if (!found.ok) return err(`failed to get config map: ${found.error.message}`);
  const parsed = readYaml(found.value.data?.["ClusterConfiguration"] ?? "");
  return parsed.ok ? parsed : err("failed to decode cluster configuration data");
}
