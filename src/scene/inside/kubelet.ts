import type { KubeletPicture } from "./kubelet-types";
import type { Reader } from "./reader";

export const kubeletReader: Reader<KubeletPicture> = {
  matters: () => true,
  picture: () => ({ kind: "kubelet" }),
};
