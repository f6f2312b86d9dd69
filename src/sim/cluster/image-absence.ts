/** What a program on a machine finds when it looks for an image without pulling it. */
import { parseImageReference } from "../../shared/image-reference";
import { askRegistry } from "../node/runtime/image-catalog";
import { imagesOn, isPushed } from "../node/runtime/image-store";
import type { AbsenceOf } from "../terminal/programs/scanners/trivy";

export const absenceOf: AbsenceOf = (host, reference, name) => {
  // podman keeps what it builds under `localhost/`.
  const names = new Set([reference.full, parseImageReference(`localhost/${name}`)?.full]);
  if (imagesOn(host).some((one) => names.has(one.reference)) || isPushed(host, reference)) return undefined;
  const found = askRegistry(reference);
  return typeof found === "string" ? found : undefined;
};
