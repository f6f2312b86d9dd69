import type { Mirror } from "../kit/releases";

export const MIRRORS: readonly Mirror[] = [
  [/\/nginxinc\/(?=nginx-gateway-fabric\/)/, "/nginx/"],
  // Version 1 has a different architecture from later versions.
  [/(\/nginx-gateway-fabric\/v1\.[\d.]+\/deploy\/)(?=nodeport\/)/, "$1v1/"],
];
