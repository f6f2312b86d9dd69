/** Re-exports from the core: containerd and images, for tools that run containers. */
export { containerdProgram } from "../../sim/node/runtime/containerd";
export { CriClient } from "../../sim/node/runtime/cri/client";
export { imagesIn, isImage, MANIFEST } from "../../sim/node/runtime/image-archive";
export { imagesOn, isPushed, loadImage, pushImage } from "../../sim/node/runtime/image-store";
