import type { Entry } from "../kit/entry";
import { FIRST_EDITION } from "./first-edition";
import { KIADA_IMAGES } from "./kiada";

export const IMAGES: readonly Entry[] = [...FIRST_EDITION, ...KIADA_IMAGES];
