import type { Entry } from "../kit/entry";
import { engineImage } from "../kit/policy-engine";
import { Gatekeeper } from "./gatekeeper";

export const IMAGES: readonly Entry[] = [engineImage("openpolicyagent/gatekeeper", Gatekeeper)];
