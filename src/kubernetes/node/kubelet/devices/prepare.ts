/** Calls DRA drivers to prepare and release a pod's claimed devices (`pkg/kubelet/cm/dra/manager.go`). */
import { readJson } from "../../../../shared/data/read-json";
import { isRecord, recordsIn, textIn, textsIn } from "../../../../shared/data/record";
import { err, ok, type Result } from "../../../../shared/result";
import { resourceClaims } from "../../../api/kinds/device";
import { deviceClaimsOf, isReservedFor } from "../../../api/objects/device-claims";
import type { Container, Pod, ResourceClaim } from "../../../api/types";
import type { RestClient } from "../../../client/rest-client";
import type { Process } from "../../../../machine/kernel/process";
import type { Task } from "../../../../machine/kernel/task";
import { SECOND } from "../../../../machine/kernel/time";
import { DRIVER_PORT, registrationOf, type DeviceCall } from "../../../../machine/wire/device-plugin";
import type { EnvVar } from "../../runtime/cri/types";

/** The checkpoint of prepared claims, which survives kubelet restarts. */
const STATE = "/var/lib/kubelet/dra_manager_state";

/** The devices that one driver has prepared for one claim. */
interface Prepared {
  readonly claim: string;
  readonly driver: string;
  readonly pods: readonly string[];
  readonly devices: readonly Readonly<Record<string, unknown>>[];
}

function stored({ host }: Process): readonly Prepared[] {
  const text = host.disk.read(STATE);
  return recordsIn(readJson(typeof text === "string" ? text : "")).map((one) => ({
    claim: textIn(one, "claim"),
    driver: textIn(one, "driver"),
    pods: textsIn(one["pods"]),
    devices: recordsIn(one["devices"]),
  }));
}

const store = ({ host }: Process, all: readonly Prepared[]): void =>
  host.disk.write(STATE, JSON.stringify(all));

function* callDriver(process: Process, driver: string, call: DeviceCall): Task<Result<unknown, string>> {
  const ip = process.host.disk.read(registrationOf(driver));
  const unknown = err(`DRA driver ${driver} is not registered`);
  if (typeof ip !== "string") return unknown;
  const connection = process.connect(ip, DRIVER_PORT);
  const response = yield* connection.call(call, { timeout: 45 * SECOND });
  connection.close();
  return response.ok ? response : unknown;
}

function* prepare(process: Process, claim: ResourceClaim, pod: string): Task<string | undefined> {
  const results = claim.status.allocation?.devices?.results ?? [];
  const { uid } = claim.metadata;
  for (const driver of new Set(results.map((one) => one.driver))) {
    const isIt = (one: Prepared): boolean => one.claim === uid && one.driver === driver;
    let devices = stored(process).find(isIt)?.devices;
    if (devices === undefined) {
      const own = results.filter((one) => one.driver === driver);
      const response = yield* callDriver(process, driver, {
        method: "NodePrepareResources",
        claim: uid,
        devices: own,
      });
      if (!response.ok) return response.error;
      devices = recordsIn(response.value).map((variables, i) => ({ request: own[i]?.request, variables }));
    }
    const all = stored(process);
    const pods = [...new Set([...(all.find(isIt)?.pods ?? []), pod])];
    store(process, [...all.filter((one) => !isIt(one)), { claim: uid, driver, pods, devices }]);
  }
  return undefined;
}

/** Prepares a pod's claims, and returns the environment variables for one container's devices. */
export function* prepareDevices(
  client: RestClient,
  pod: Pod,
  container: Container,
): Task<Result<EnvVar[], string>> {
  const { process } = client;
  const { namespace, name: podName, uid } = pod.metadata;
  const env: EnvVar[] = [];
  for (const [called, name = ""] of deviceClaimsOf(pod)) {
    const found = yield* client.get(resourceClaims, namespace, name);
    if (!found.ok) return err(`fetch ResourceClaim ${name}: ${found.error.message}`);
    const claim = found.value;
    if (!isReservedFor(claim, pod))
      return err(
        `pod ${podName} (${uid}) is not allowed to use ResourceClaim ${name} (${claim.metadata.uid})`,
      );
    const problem = yield* prepare(process, claim, uid);
    if (problem !== undefined) return err(problem);
    const wanted = recordsIn(container.resources?.claims).filter((one) => one["name"] === called);
    const isWanted = (request: string): boolean =>
      wanted.some((one) => ["", request.split("/")[0]].includes(textIn(one, "request")));
    const own = stored(process).flatMap((one) => (one.claim === claim.metadata.uid ? one.devices : []));
    for (const { variables } of own.filter((one) => isWanted(textIn(one, "request"))))
      for (const key of Object.keys(isRecord(variables) ? variables : {}))
        env.push({ name: key, value: textIn(variables, key) });
  }
  return ok(env);
}

/** Unprepares a terminated pod's claims, unless another pod on the node uses them. */
export function* releaseDevices(process: Process, pod: string): Task {
  const all = stored(process).map((one) => ({ ...one, pods: one.pods.filter((uid) => uid !== pod) }));
  store(
    process,
    all.filter(({ pods }) => pods.length > 0),
  );
  for (const { claim, driver } of all.filter(({ pods }) => pods.length === 0))
    yield* callDriver(process, driver, { method: "NodeUnprepareResources", claim, devices: [] });
}
