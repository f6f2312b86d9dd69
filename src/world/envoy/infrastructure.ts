/** Provisions each Gateway's proxy: a Deployment, and a Service that exposes the listener ports. */
import {
  deployments,
  serviceAccounts,
  services,
  type ApiObject,
  type Gateway,
  type Service,
  type Status,
} from "../kit/api";
import { isAlreadyExists, isNotFound, type RestClient } from "../kit/client";
import type { Task } from "../kit/kernel";
import type { Result } from "../kit/shared";
import type { GatewayImplementation } from "./implementations";

/** The port from which proxies fetch their configuration. */
export const XDS_PORT = 18_000;

/** Remaps ports below 1024, because the proxy runs unprivileged. */
export const portInside = (port: number): number => (port < 1024 ? port + 10_000 : port);

function deploymentOf(maker: GatewayImplementation, gateway: Gateway, own: string): ApiObject {
  const labels = maker.labelsOf(gateway);
  const { metadata } = gateway;
  const env = [{ name: "ENVOY_POD_NAME", valueFrom: { fieldRef: { fieldPath: "metadata.name" } } }];
  const special = maker.ownOf?.(gateway);
  const container = {
    name: maker.container,
    image: maker.image,
    args: [
      `--service-cluster=${metadata.namespace}/${metadata.name}`,
      `--xds-server=${maker.service}.${own}.svc:${XDS_PORT}`,
      "--log-level=warn",
    ],
    env,
    ports: [{ name: "readiness", containerPort: 19_003 }],
    readinessProbe: { httpGet: { path: "/ready", port: 19_003 }, periodSeconds: 5 },
    resources: { requests: { cpu: "100m", memory: "512Mi" } },
    ...special?.container,
  };
  const more =
    special === undefined
      ? { terminationGracePeriodSeconds: 360 }
      : { serviceAccountName: maker.nameOf(gateway) };
  const made = {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: maker.nameOf(gateway), namespace: maker.placeOf(gateway, own), labels },
    spec: {
      selector: { matchLabels: labels },
      template: {
        metadata: { labels, ...(special && { annotations: special.annotations }) },
        spec: { containers: [container], ...more },
      },
    },
  };
  return made;
}

function serviceOf(
  maker: GatewayImplementation,
  gateway: Gateway,
  namespace: string,
): ApiObject & { readonly spec: Service["spec"] } {
  const ports = [...new Set(gateway.spec.listeners.map(({ port }) => port))];
  return {
    apiVersion: "v1",
    kind: "Service",
    metadata: { name: maker.nameOf(gateway), namespace, labels: maker.labelsOf(gateway) },
    spec: {
      type: "LoadBalancer",
      selector: maker.labelsOf(gateway),
      ports: ports.map((port) => ({
        name: `port-${port}`,
        port,
        protocol: "TCP",
        targetPort: portInside(port),
      })),
      ...maker.ownOf?.(gateway).service,
    },
  };
}

/** Treats AlreadyExists and NotFound as success. */
const isDone = (result: Result<unknown, Status>): boolean =>
  result.ok || isNotFound(result.error) || isAlreadyExists(result.error);

/** Creates a Gateway's missing objects and syncs its Service's ports. @returns whether all writes succeeded */
export function* provide(
  client: RestClient,
  maker: GatewayImplementation,
  gateway: Gateway,
  own: string,
  known: Service | undefined,
): Task<boolean> {
  const namespace = maker.placeOf(gateway, own);
  const wanted = serviceOf(maker, gateway, namespace);
  if (known === undefined) {
    const account = { apiVersion: "v1", kind: "ServiceAccount", metadata: wanted.metadata };
    if (maker.ownOf !== undefined && !isDone(yield* client.create(serviceAccounts, namespace, account)))
      return false;
    const made = yield* client.create(deployments, namespace, deploymentOf(maker, gateway, own));
    return isDone(made) && isDone(yield* client.create(services, namespace, wanted));
  }
  const ports = (list: Service["spec"]["ports"] = []): string => list.map(({ port }) => port).join(",");
  const { type = known.spec.type } = maker.ownOf?.(gateway).service ?? {};
  if (ports(known.spec.ports) === ports(wanted.spec.ports) && type === known.spec.type) return true;
  const body = { spec: { ports: wanted.spec.ports, type } };
  return isDone(yield* client.patch(services, namespace, known.metadata.name, { type: "merge", body }));
}

/** Deletes the objects of a deleted Gateway. @returns whether it succeeded */
export function* remove(
  client: RestClient,
  maker: GatewayImplementation,
  { metadata }: Service,
): Task<boolean> {
  if (maker.ownOf !== undefined) yield* client.delete(serviceAccounts, metadata.namespace, metadata.name);
  const gone = yield* client.delete(deployments, metadata.namespace, metadata.name);
  return isDone(gone) && isDone(yield* client.delete(services, metadata.namespace, metadata.name));
}
