import { imageRunning } from "../kit/controller-image";
import type { Entry } from "../kit/entry";
import { podClient } from "../kit/pod-client";
import type { Executable } from "../kit/runtime";
import { standIn } from "../kit/stand-in";
import { CertManager } from "./controller";

const controller: Executable = function* (call) {
  const client = call.context.isMain ? podClient(call, "cert-manager-controller") : undefined;
  const { host, sandbox } = call.context;
  if (client !== undefined)
    call.process.spawn("controller", new CertManager(client, host.kernel, sandbox.namespace).run());
  return yield* standIn(call);
};

export const IMAGES: readonly Entry[] = [
  { ...imageRunning("quay.io/jetstack/cert-manager-controller", 25, controller), tags: "*", asksApi: true },
];
