/** Re-exports from the core: containerd and images, for tools that run containers. */
export { containerdProgram } from "../../kubernetes/node/runtime/containerd";
export { CriClient } from "../../kubernetes/node/runtime/cri/client";
export { imagesIn, isImage, MANIFEST } from "../../kubernetes/node/runtime/image-archive";
export { imagesOn, loadImage } from "../../kubernetes/node/runtime/image-store";
export {
  claimImageName,
  lookUpImage,
  pushedImage,
  pushImage,
  repoDigestOf,
} from "../../kubernetes/node/runtime/pushed-images";
