/** Signatures and examples of the controller API, for completion and help. Descriptions are in the messages. */
import type { ControllerMethod } from "../../../../shared/contracts/controller";

interface ApiEntry<Name> {
  readonly name: Name;
  /** The text after the name. */
  readonly signature: string;
  readonly example?: string;
}

export const WATCH_FIELDS: readonly ApiEntry<"for" | "owns" | "reads">[] = [
  { name: "for", signature: ': "Kind"' },
  { name: "owns", signature: ': ["Kind"]' },
  { name: "reads", signature: ': ["Kind"]' },
];

export const METHODS: readonly ApiEntry<ControllerMethod | "ownerRef">[] = [
  {
    name: "get",
    signature: "(kind, name, { namespace }?)",
    example: 'const site = await k8s.get("Site", name);\nif (!site) return;',
  },
  {
    name: "list",
    signature: "(kind, { namespace, labels, owner }?)",
    example: `const pods = await k8s.list("Pod", { owner: site });
const names = pods.map((pod) => pod.metadata.name);
await k8s.list("Pod", { labels: { app: "web" } });`,
  },
  {
    name: "create",
    signature: "(object)",
    example: `await k8s.create({
  kind: "Pod",
  metadata: {
    name: "blog-0",
    ownerReferences: [k8s.ownerRef(site)],
  },
  spec: site.spec.pod,
});`,
  },
  { name: "ownerRef", signature: "(object)" },
  { name: "delete", signature: "(object)", example: "for (const pod of pods) await k8s.delete(pod);" },
  { name: "update", signature: "(object)", example: "await k8s.update({ ...copy, data: source.data });" },
  {
    name: "patch",
    signature: "(object, mergePatch)",
    example: 'await k8s.patch(pod, {\n  metadata: { labels: { app: "web" } },\n});',
  },
  {
    name: "patchStatus",
    signature: "(object, status)",
    example: "await k8s.patchStatus(site, { replicas: 3 });",
  },
  { name: "bind", signature: "(pod, nodeName)", example: 'await k8s.bind(pod, "worker-1");' },
];
