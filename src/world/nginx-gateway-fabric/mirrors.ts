import type { Mirror } from "../kit/releases";

export const MIRRORS: readonly Mirror[] = [
  [/\/nginxinc\/(?=nginx-gateway-fabric\/)/, "/nginx/"],
  // Its first version is built in another way than later ones.
  [/(\/nginx-gateway-fabric\/v1\.[\d.]+\/deploy\/)(?=nodeport\/)/, "$1v1/"],
];
