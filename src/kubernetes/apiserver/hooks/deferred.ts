/**
 * Objects that real clusters have from the start. Here they are created on first request (see `http/deferred`) and
 * backdated.
 */
import { readJson } from "../../../shared/data/read-json";
import { textsIn } from "../../../shared/data/record";
import { ok } from "../../../shared/result";
import { configMaps } from "../../api/kinds/config-map";
import { namespaces } from "../../api/kinds/namespace";
import type { ResourceDefinition } from "../../api/resource";
import type { ApiObject, ConfigMap } from "../../api/types";
import type { Task } from "../../../machine/kernel/task";
import { guaranteedUpdate, KEEP } from "../registry/guaranteed-update";
import { ownScope } from "../registry/scope";
import type { Server } from "../server";
import { ensure, make } from "./bootstrap";

const SYSTEM = "kube-system";

/** Updates an object, bypassing admission and strategy. */
export function* rewrite(
  server: Server,
  def: ResourceDefinition,
  { metadata }: ApiObject,
  by: (old: ApiObject) => ApiObject,
): Task {
  const scope = ownScope(server, def, "update", metadata.namespace ?? "", metadata.name);
  yield* guaranteedUpdate(server, scope, (old) =>
    ok(old ? { act: "put", object: by(old), type: "update" } : KEEP),
  );
}

/**
 * Creates an object if it is missing.
 * @param like supplies the creation timestamp, which defaults to the cluster's
 */
export function* ensureBackdated(
  server: Server,
  def: ResourceDefinition,
  object: ApiObject,
  like?: ApiObject,
): Task {
  const { namespace = "", name = "" } = object.metadata;
  if (server.caches.find(def, namespace, name) !== undefined) return;
  const { creationTimestamp } = (like ?? server.caches.find(namespaces, "", SYSTEM))?.metadata ?? {};
  if ((yield* ensure(server, { def, object })) && creationTimestamp !== undefined)
    yield* rewrite(server, def, object, (old) => ({
      ...old,
      metadata: { ...old.metadata, creationTimestamp },
    }));
}

/** ConfigMap keys, named after the flags that supply their values. */
const AUTHORITIES = ["client-ca-file", "requestheader-client-ca-file"];
const LISTS = ["allowed-names", "extra-headers-prefix", "group-headers", "uid-headers", "username-headers"];

/**
 * Publishes the trust configuration for extension API servers, keeping entries from other servers or earlier flags
 * (`pkg/controlplane/controller/clusterauthenticationtrust`).
 */
export function* publishAuthentication(server: Server, name: string): Task {
  const { commandLine, caches } = server;
  if (commandLine === undefined) return;
  const known = caches.find(configMaps, SYSTEM, name)?.data;
  const data = { ...known };
  for (const key of AUTHORITIES) {
    const path = commandLine.flag(key);
    const [had = "", text = ""] = [data[key], path && commandLine.read(path)];
    if (!had.includes(text)) data[key] = had + text;
  }
  if (commandLine.flag("requestheader-client-ca-file") !== undefined)
    for (const list of LISTS) {
      const key = `requestheader-${list}`;
      const flagValues = commandLine.flag(key)?.split(",");
      if (flagValues)
        data[key] = JSON.stringify([...new Set([...textsIn(readJson(data[key] ?? "")), ...flagValues])]);
    }
  const object: ApiObject & Pick<ConfigMap, "data"> = {
    ...make(configMaps, { name, namespace: SYSTEM }),
    data,
  };
  if (known === undefined) yield* ensureBackdated(server, configMaps, object);
  else if (Object.keys(data).some((key) => data[key] !== known[key]))
    yield* rewrite(server, configMaps, object, (old) => ({ ...old, data }));
}
