import { CLUSTER_CA } from "../../../shared/pki/authorities";
import { EventRecorder } from "../../client/event-recorder";
import { InformerFactory } from "../../client/informer-factory";
import type { RestClient } from "../../client/rest-client";
import type { Process } from "../../../machine/kernel/process";
import type { Micros } from "../../../machine/kernel/time";
import { ServedKinds } from "./served-kinds";

/** Rate limits of each controller's client. */
export const CONTROLLER_QPS = 20;
export const CONTROLLER_BURST = 30;

/** Settings of the controllers in `nodes/`. */
interface NodeConfig {
  /** `--node-monitor-grace-period` */
  readonly monitorGrace: Micros | undefined;
  /** `--node-monitor-period` */
  readonly monitorPeriod: Micros | undefined;
  /** `--terminated-pod-gc-threshold`; zero or less keeps all pods. */
  readonly terminatedPodThreshold: number | undefined;
}

/** Dependencies passed to every controller. */
export interface ControllerContext {
  readonly process: Process;
  /** One cache per collection, shared by all controllers. */
  readonly informers: InformerFactory;
  readonly kinds: ServedKinds;
  /** Creates a client for one controller. The factors scale its rate limits. */
  client(name: string, qpsFactor?: number, burstFactor?: number): RestClient;
  /** Creates an event recorder for a component, e.g. `deployment-controller`. */
  recorder(component: string): EventRecorder;
  /** The cluster's CA certificate. */
  readonly rootCa: string;
  /** The pod address range, e.g. `10.244.0.0/16`. */
  readonly clusterCidr: string;
  /** `--service-account-private-key-file`; default: the key that the cluster was created with. */
  readonly tokenKey?: string | undefined;
  /** `--cluster-signing-duration` */
  readonly signingDuration?: string | undefined;
  readonly nodeConfig?: NodeConfig | undefined;
}

export interface ContextOptions {
  readonly tokenKey?: string | undefined;
  readonly nodeConfig?: NodeConfig | undefined;
  readonly rootCa?: string | undefined;
  readonly clusterCidr?: string | undefined;
  readonly signingDuration?: string | undefined;
}

/** The context of all controllers of a process; `base` is its connection to the API server. */
export function makeContext(
  process: Process,
  base: RestClient,
  agent: string,
  options: ContextOptions = {},
): ControllerContext {
  const limits = (name: string, qps: number, burst: number) => ({
    userAgent: `${agent}/${name}`,
    qps: CONTROLLER_QPS * qps,
    burst: CONTROLLER_BURST * burst,
  });
  const informers = new InformerFactory(base.sibling(limits("shared-informers", 1, 1)));
  return {
    process,
    informers,
    kinds: new ServedKinds(informers),
    client: (name, qpsFactor = 1, burstFactor = 1) => base.sibling(limits(name, qpsFactor, burstFactor)),
    recorder: (component) => new EventRecorder(base.sibling(limits(component, 1, 1)), component),
    signingDuration: options.signingDuration,
    tokenKey: options.tokenKey,
    nodeConfig: options.nodeConfig,
    rootCa: options.rootCa ?? CLUSTER_CA,
    clusterCidr: options.clusterCidr ?? "10.244.0.0/16",
  };
}
