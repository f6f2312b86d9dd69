import type { Entry } from "../kit/entry";
import { pluginImage } from "../kit/network-plugin";

export const IMAGES: readonly Entry[] = [
  pluginImage("weaveworks/weave-kube", "/usr/bin/weaveutil", "weave-net"),
];
