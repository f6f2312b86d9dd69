import type { Entry } from "../kit/entry";
import { ARTIFACT } from "./artifacts";
import { CLIENTS } from "./kubectl";
import { NGINXES } from "./nginx/images";
import { STRESS } from "./stress";
import { SYSTEMS } from "./systems";

export const IMAGES: readonly Entry[] = [...SYSTEMS, ...NGINXES, ...STRESS, ...CLIENTS, ARTIFACT];
