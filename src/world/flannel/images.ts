import type { Entry } from "../kit/entry";
import { pluginImage } from "../kit/network-plugin";

export const IMAGES: readonly Entry[] = [
  pluginImage("ghcr.io/flannel-io/flannel-cni-plugin flannel/flannel-cni-plugin", "/flannel", "flannel"),
];
