/**
 * Each API server holds an identity Lease and deletes expired ones (`pkg/controlplane/apiserver/server.go`,
 * `pkg/controlplane/controller/apiserverleasegc`). All these writes are `quiet`.
 */
import { copyWith } from "../../api/copy";
import { leases } from "../../api/kinds/lease";
import { formatMicroTime, parseTime } from "../../../shared/time/time";
import { seededHash } from "../../../machine/kernel/seeded-hash";
import type { Task } from "../../../machine/kernel/task";
import { SECOND } from "../../../machine/kernel/time";
import { uidOfUnique } from "../identity";
import { createObject } from "../registry/create";
import { deleteObject } from "../registry/delete";
import { ownScope, type Scope } from "../registry/scope";
import { updateObject } from "../registry/update";
import type { Server } from "../server";
import { make } from "./bootstrap";

const NAMESPACE = "kube-system";
const IDENTITY = "apiserver.kubernetes.io/identity";
const COMPONENT = "kube-apiserver";
const RENEW_SECONDS = 10;
const LEASE_SECONDS = 3600;
const BASE32 = "abcdefghijklmnopqrstuvwxyz234567";

const quietly = (server: Server, verb: string, name = ""): Scope =>
  copyWith(ownScope(server, leases, verb, NAMESPACE, name), { quiet: true });

export function* keepIdentityLease(server: Server): Task {
  const { kernel, process, caches } = server;
  const host = process.host.name;
  // Hashes the hostname, with a different function than upstream.
  const name = `apiserver-${Array.from({ length: 26 }, (_, i) => BASE32[seededHash(i, host)[0] & 31]).join("")}`;
  const holderIdentity = `${name}_${uidOfUnique(kernel, `${name} ${kernel.now}`)}`;
  const labels = { [IDENTITY]: COMPONENT, "kubernetes.io/hostname": host };
  const draft = make(leases, { name, namespace: NAMESPACE, labels });
  for (let seconds = RENEW_SECONDS; ; seconds += RENEW_SECONDS) {
    kernel.setQuiet(true);
    const known = caches.find(leases, NAMESPACE, name);
    const spec = {
      holderIdentity,
      leaseDurationSeconds: LEASE_SECONDS,
      renewTime: formatMicroTime(process.wallTime),
    };
    if (known === undefined) yield* createObject(server, quietly(server, "create"), { ...draft, spec });
    else yield* updateObject(server, quietly(server, "update", name), copyWith(known, { spec }));
    if (seconds % LEASE_SECONDS === 0) yield* removeExpired(server);
    yield RENEW_SECONDS * SECOND;
  }
}

function* removeExpired(server: Server): Task {
  const { caches, process } = server;
  const all = caches.of(leases).all();
  for (const { metadata } of all.filter((one) => one.metadata.labels?.[IDENTITY] === COMPONENT)) {
    const lease = caches.find(leases, NAMESPACE, metadata.name ?? "");
    if (lease === undefined) continue;
    const { renewTime, leaseDurationSeconds = 0 } = lease.spec;
    if (renewTime === undefined || parseTime(renewTime) + leaseDurationSeconds * SECOND < process.wallTime)
      yield* deleteObject(server, quietly(server, "delete", metadata.name), {});
  }
}
