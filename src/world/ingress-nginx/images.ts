import { alpine, init, type Entry } from "../kit/entry";
import { MIB } from "../kit/runtime";
import { CERTGENS } from "./certgen";
import { ingressController } from "./program";

export const IMAGES: readonly Entry[] = [
  {
    names: "registry.k8s.io/ingress-nginx/controller",
    callsApi: true,
    tags: "0.40-51 1.0-15",
    base: [alpine],
    size: 90 * MIB,
    tools: "alpine",
    entrypoint: ["/usr/bin/dumb-init", "--"],
    cmd: ["/nginx-ingress-controller"],
    user: "101",
    home: "/etc/nginx",
    programs: { "nginx-ingress-controller": ingressController, "dumb-init": init },
  },
  ...CERTGENS,
];
