import type { Entry } from "../kit/entry";
import { podClient } from "../kit/pod-client";
import type { Executable } from "../kit/runtime";
import { password, withSecrets } from "../kit/secrets";
import { standIn } from "../kit/stand-in";
import { Applications } from "./applications";
import { argocdServer } from "./server";

/** All Argo CD components share one image. Those that are not simulated run as stubs. */
const applications: Executable = function* (call) {
  const isServer = call.context.isMain && call.words.some((word) => word.endsWith("argocd-server"));
  const own = isServer ? podClient(call, "argocd-server") : undefined;
  if (own !== undefined) return yield* argocdServer(own, call);
  const isController = call.words.some((word) => word.endsWith("argocd-application-controller"));
  const client = isController ? podClient(call, "argocd-application-controller") : undefined;
  if (client !== undefined) new Applications(client, call).start();
  return yield* standIn(call);
};

export const IMAGES: readonly Entry[] = [
  withSecrets({
    names: "quay.io/argoproj/argocd argoproj/argocd",
    makes: { "redis-initial-password": { "argocd-redis": password("auth") } },
    program: applications,
  }),
];
