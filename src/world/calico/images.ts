import { controllerImage } from "../kit/controller-image";
import type { Entry } from "../kit/entry";
import { syncFirewallRules } from "../kit/network-plugin";
import { tigera } from "./operator";
import { CALICO } from "./policies";

export const IMAGES: readonly Entry[] = [
  controllerImage("quay.io/tigera/operator", tigera),
  controllerImage("quay.io/calico/node calico/node", (client) => syncFirewallRules(client, CALICO)),
];
