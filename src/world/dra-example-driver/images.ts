/** The example DRA driver: advertises fake GPUs and exposes them to containers as environment variables. */
import { controllerRef, klogLine, nodes, resourceSlices, type Severity } from "../kit/api";
import type { RestClient } from "../kit/client";
import { controllerImage } from "../kit/controller-image";
import type { Entry } from "../kit/entry";
import { SECOND, type Task } from "../kit/kernel";
import { DRIVER_PORT, registrationOf, type Call, type DeviceResponse } from "../kit/runtime";
import { at, longHash, recordsIn, textIn } from "../kit/shared";
import { FileError } from "../kit/shell";

const DRIVER = "gpu.example.com";
/** The maximum number of devices in a ResourceSlice. */
const MAX_DEVICES = 128;

function handleRequest(request: unknown, log: (line: string) => void): DeviceResponse {
  const [method, claim] = [textIn(request, "method"), textIn(request, "claim")];
  const isNew = method === "NodePrepareResources";
  log(`${isNew ? "Prepare" : "Unprepare"}ResourceClaims is called: number of claims: 1`);
  const devices = recordsIn(at(request, "devices"));
  const told = devices.map(
    (one) => `{[${textIn(one, "request")}] ${textIn(one, "pool")} ${textIn(one, "device")}}`,
  );
  if (isNew) log(`Returning newly prepared devices for claim '${claim}': [${told.join(" ")}]`);
  return devices.map((one) => {
    const name = `GPU_DEVICE_${textIn(one, "device").replace("gpu-", "")}`;
    return {
      DRA_RESOURCE_DRIVER_NAME: DRIVER,
      [name]: textIn(one, "device"),
      [`${name}_RESOURCE_CLAIM`]: claim,
    };
  });
}

export function* offerGpus(client: RestClient, { process, variables, files, err }: Call): Task {
  const log = (line: string, level: Severity = "I"): void =>
    err(`${klogLine(process.wallTime, level, "driver.go:106", line)}\n`);
  process.listen(DRIVER_PORT, (exchange) => exchange.respond(handleRequest(exchange.request, log)));
  try {
    files.write(registrationOf(DRIVER), process.ip);
  } catch (e) {
    if (!(e instanceof FileError)) throw e;
    return log(`start registrar: ${e.path}: ${e.message}`, "E");
  }
  const nodeName = variables.get("NODE_NAME") ?? process.host.name;
  const devices = Array.from(
    { length: Math.min(Number(variables.get("NUM_DEVICES") ?? 8), MAX_DEVICES) },
    (_, index) => ({
      name: `gpu-${index}`,
      attributes: {
        driverVersion: { version: "1.0.0" },
        index: { int: index },
        model: { string: "LATEST-GPU-MODEL" },
        uuid: { string: `gpu-${longHash(`${nodeName}/${index}`, 4)}` },
      },
      capacity: { memory: { value: "80Gi" } },
    }),
  );
  const spec = {
    driver: DRIVER,
    nodeName,
    pool: { name: nodeName, generation: 1, resourceSliceCount: 1 },
    devices,
  };
  for (; ; yield 10 * SECOND) {
    const node = yield* client.get(nodes, undefined, nodeName);
    const ownerReferences = node.ok ? [controllerRef(node.value)] : [];
    const name = `${nodeName}-${DRIVER}-${longHash(nodeName, 1).slice(0, 5)}`;
    const body = {
      apiVersion: resourceSlices.apiVersion,
      kind: resourceSlices.kind,
      metadata: { name, ownerReferences },
      spec,
    };
    let written = node.ok ? yield* client.create(resourceSlices, undefined, body) : node;
    if (!written.ok && written.error.code === 409) {
      yield* client.delete(resourceSlices, undefined, name);
      written = yield* client.create(resourceSlices, undefined, body);
    }
    if (written.ok) return;
    log(`processing ResourceSlice objects: ${written.error.message}`, "E");
  }
}

export const IMAGES: readonly Entry[] = [
  controllerImage("registry.k8s.io/dra-example-driver/dra-example-driver", offerGpus),
];
