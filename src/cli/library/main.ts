export { checkManifests } from "./check-manifests";
export { createCluster } from "./create-cluster";
export { testController } from "./test-controller";
export { testLab } from "./test-lab";
