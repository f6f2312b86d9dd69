import type { Entry } from "../kit/entry";
import { engineImage } from "../kit/policy-engine";
import { Kyverno } from "./kyverno";

export const IMAGES: readonly Entry[] = ["kyverno", "background-controller", "reports-controller"].map(
  (name) => engineImage(`reg.kyverno.io/kyverno/${name} ghcr.io/kyverno/${name}`, Kyverno),
);
