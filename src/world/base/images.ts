import type { Entry } from "../kit/entry";
import { ARTIFACT } from "./artifacts";
import { KUBECTL_IMAGES } from "./kubectl";
import { NGINX_IMAGES } from "./nginx/images";
import { STRESS } from "./stress";
import { LINUX_IMAGES } from "./linux-images";

export const IMAGES: readonly Entry[] = [
  ...LINUX_IMAGES,
  ...NGINX_IMAGES,
  ...STRESS,
  ...KUBECTL_IMAGES,
  ARTIFACT,
];
