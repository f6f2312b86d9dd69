import type { Entry } from "../kit/entry";
import { BOOKS } from "./first-edition";
import { KIADAS } from "./kiada";

export const IMAGES: readonly Entry[] = [...BOOKS, ...KIADAS];
