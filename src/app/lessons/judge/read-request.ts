/** Reads the properties of the newest traced request. */
import type { PodHop, RequestTrace } from "../../../shared/contracts/request-trace";
import type { PodView } from "../../worker/protocol/protocol";
import { one, type Kind, type ReadContext } from "./property-kind";

const requestCount = ({ scene, begin }: ReadContext): number =>
  Math.max(0, (scene.lastTrace?.id ?? 0) - (begin.lastTrace?.id ?? 0));

/** Checks ignore requests of earlier steps. `before` and moves read a single scene, and see its newest request. */
const ofTrace =
  <T>(read: (trace: RequestTrace, context: ReadContext) => T) =>
  (_: object, context: ReadContext): T | undefined => {
    const { scene, begin } = context;
    return scene.lastTrace && (scene === begin || requestCount(context) > 0)
      ? read(scene.lastTrace, context)
      : undefined;
  };

const withoutDefaultNamespace = (id: string): string => id.replace(/^default\//, "");

const lastPodHop = ({ hops }: RequestTrace): PodHop | undefined => hops.findLast((hop) => hop.kind === "pod");

/** Reads the last pod that received the request. Undefined if there is none, or if it is gone. */
const ofServer = <T>(read: (pod: PodView, hop: PodHop, context: ReadContext) => T) =>
  ofTrace((trace, context) => {
    const hop = lastPodHop(trace);
    const pod = Object.values(context.scene.pods).find(
      ({ namespace, name }) => `${namespace}/${name}` === hop?.pod,
    );
    return hop && pod && read(pod, hop, context);
  });

export const REQUEST: Kind<"request", object> = {
  find: one,
  read: {
    count: (_, context) => requestCount(context),
    ok: ofTrace(({ ok }) => ok),
    status: ofTrace(({ status }) => status),
    cause: ofTrace(({ cause }) => cause ?? "none"),
    from: ofTrace(({ from }) => withoutDefaultNamespace(from)),
    url: ofTrace(({ url }) => url),
    hops: ofTrace(({ hops }) => hops.map(({ kind }) => kind).join(", ")),
    services: ofTrace(({ hops }) => {
      const ids = hops.flatMap((hop) => ("service" in hop ? (hop.service ?? []) : []));
      return [...new Set(ids)].map(withoutDefaultNamespace).join(", ");
    }),
    via: ofTrace(({ hops }) => hops.find((hop) => hop.kind === "service")?.via),
    pod: ofTrace(({ hops }) => {
      const pod = hops.find((hop) => hop.kind === "pod")?.pod;
      return pod && withoutDefaultNamespace(pod);
    }),
    pods: ofTrace(({ hops }) =>
      hops
        .flatMap((hop) => (hop.kind === "pod" && hop.pod ? withoutDefaultNamespace(hop.pod) : []))
        .join(", "),
    ),
    body: ofTrace(({ body }) => body),
    server: ofTrace((trace) => {
      const pod = lastPodHop(trace)?.pod;
      return pod && withoutDefaultNamespace(pod);
    }),
    // A workload's ID is `KIND/NAMESPACE/NAME`.
    workload: ofServer(({ workload }) => withoutDefaultNamespace(workload.slice(workload.indexOf("/") + 1))),
    kind: ofServer(({ workload }) => workload.split("/", 1)[0]),
    new: ofServer(({ uid }, _, { begin }) => begin.pods[uid] === undefined),
    image: ofServer(({ containers }, hop) => containers.find(({ name }) => name === hop.container)?.image),
    container: ofServer((_, { container }) => container),
  },
};
