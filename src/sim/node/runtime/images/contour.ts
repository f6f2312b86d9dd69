/** The Envoy of Contour's quickstart. Upstream Contour tells it of Ingresses; here it watches them itself. */
import { CONTROLLER_NAMES } from "./ingress-nginx/classes";
import { MS } from "../../../kernel/time";
import { MIB } from "../image-catalog";
import type { Executable } from "../programs/call";
import { behave } from "../programs/interpreter";
import { flagOf } from "./agnhost";
import { plain } from "./answers";
import { ordinary, type Entry } from "./entry";
import { envoyByFile, envoyWith } from "./envoy";
import { Controller } from "./ingress-nginx/controller";
import { IngressProxy } from "./ingress-nginx/pass";
import { selfSigned } from "./proxy/certificates";
import { podClient } from "./proxy/pod-client";
import { publish, read } from "./traefik";

const [HTTP, HTTPS, HEALTH] = [8080, 8443, 8002];

const envoy: Executable = (call) => {
  const client =
    flagOf(call.words, "service-cluster") === "projectcontour" ? podClient(call, "envoy") : undefined;
  if (client === undefined) return envoyByFile(call);
  const { namespace, name: pod, podUid: uid } = call.context.sandbox;
  const controller = new Controller(client, {
    namespace,
    pod,
    uid,
    controller: CONTROLLER_NAMES.contour,
    annotation: "contour",
    takesOthers: true,
    watchNamespace: undefined,
    other: { read, more: () => [] },
  });
  const proxy = new IngressProxy(call, controller, {
    certificate: selfSigned([["CN", "envoy"]], [], uid),
    secure: [HTTPS],
    error: (status) => plain(status === 404 ? "" : "no healthy upstream", status),
  });
  call.process.spawn("controller", controller.run());
  call.process.spawn("status", publish(client, call, controller, `${namespace}/envoy`));
  return behave(
    ordinary({
      memoryBytes: 30 * MIB,
      startup: 500 * MS,
      serving: {
        ports: [HTTP, HTTPS, HEALTH],
        latency: [200, 1 * MS],
        cpuPerRequest: 200,
        certificate: (port) => (port === HTTPS ? proxy.certificate : undefined),
        answer: (asked) => (asked.port === HEALTH ? plain("LIVE\n") : proxy.answer(asked)),
      },
    }),
    call,
  );
};

export const CONTOURS: readonly Entry[] = [
  {
    ...envoyWith("envoyproxy/envoy-distroless", {}),
    tools: "none",
    entrypoint: ["envoy"],
    cmd: [],
    programs: { envoy },
  },
];
