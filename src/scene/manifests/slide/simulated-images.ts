/** Finds the images of a manifest that a real cluster cannot pull. */
import { findImage, TEACHING } from "../../../kubernetes/node/runtime/known-images";
import type { SimulatedImage } from "../../../shared/contracts/slide-objects";
import { at, isRecord, listIn, textIn } from "../../../shared/data/record";
import { parseImageReference } from "../../../shared/kubernetes/image-reference";

/** Like `kubarium/web`, it answers `GET /` on port 8080. */
const WEB_SERVER = "nginxinc/nginx-unprivileged";

/** These would configure the teaching program, or restrict a program that writes files. */
const PROGRAM_FIELDS = ["command", "args", "env", "envFrom", "lifecycle", "securityContext"];
const PROBES = ["startupProbe", "readinessProbe", "livenessProbe"];

const needsOnlyWebServer = (container: unknown): boolean =>
  PROGRAM_FIELDS.every((field) => at(container, field) === undefined) &&
  PROBES.map((name) => at(container, name)).every(
    (probe) => !at(probe, "exec") && !at(probe, "grpc") && (at(probe, "httpGet.path") ?? "/") === "/",
  );

/** At any depth, since a custom resource can hold a pod template anywhere. */
function containersIn(value: unknown): readonly unknown[] {
  if (!isRecord(value)) return listIn(value).flatMap(containersIn);
  return typeof value["image"] === "string" ? [value] : Object.values(value).flatMap(containersIn);
}

export function simulatedImages(manifest: object): readonly SimulatedImage[] {
  const byImage = Map.groupBy(containersIn(at(manifest, "spec")), (container) => textIn(container, "image"));
  return [...byImage].flatMap(([name, containers]) => {
    const reference = parseImageReference(name);
    if (!reference?.repository.startsWith(TEACHING)) return [];
    const exists = findImage(reference) !== undefined;
    const isWebServer =
      exists && reference.repository === `${TEACHING}web` && containers.every(needsOnlyWebServer);
    return { name, exists, substitute: isWebServer ? WEB_SERVER : null };
  });
}
