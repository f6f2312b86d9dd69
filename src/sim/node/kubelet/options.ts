import type { Result } from "../../../shared/result";
import type { Container, Node, Pod, Taint } from "../../api/types";
import type { Micros } from "../../kernel/time";
import type { Reserved } from "./reserved";

/** What is known of pods without looking. Who has it also has every volume that pods name, whatever kind it is. */
export interface KubeletCast {
  /** Overrides the probe results of a running container. If undefined, probes run normally. */
  isReady(pod: Pod, container: Container): boolean | undefined;
  /** So long such a container takes until it listens: no probe finds anything before. */
  readonly startup: Micros;
  /** Was the pod there in the dump? Then it is as it was at once; others take the time that their probes take. */
  wasInDump(pod: Pod): boolean;
}

export interface KubeletOptions {
  /** Name of the Node object; default the host's. */
  readonly nodeName?: string;
  /** Where the API server, or the load balancer before them, is found. */
  readonly apiServer: { readonly ip: string; readonly port: number };
  /** Labels of the Node beside those that every node has. */
  readonly labels?: Readonly<Record<string, string>>;
  /** `registerWithTaints`. */
  readonly taints?: readonly Taint[];
  /** `--cloud-provider=external`: the node waits for the cloud-controller-manager. */
  readonly externalCloudProvider?: boolean;
  /** Address of the cluster's DNS Service; default 10.96.0.10. */
  readonly clusterDns?: string;
  /** Default `cluster.local`. */
  readonly clusterDomain?: string;
  /** `--config`: optional file on the host's disk that sets some of these options. */
  readonly configFile?: string;
  /** Where static pods' manifests lie on the host's disk; default `/etc/kubernetes/manifests`. */
  readonly manifestDirectory?: string;
  /** Parses YAML or returns an error. Called only for user-written manifests. */
  readonly readYaml?: (text: string) => Result<unknown, string>;
  /** Is there a flag of this name? */
  readonly isFlag?: (name: string) => boolean;
  /** Whether to accept anonymous clients (`authentication.anonymous`) and authorize all requests (`AlwaysAllow`). */
  readonly answers?: { readonly anonymous: boolean; readonly all: boolean };
  /** The full configuration, served on request. */
  readonly written?: Readonly<Record<string, unknown>>;
  /** Of its own server; default 10250. */
  readonly port?: number;
  /** `serverTLSBootstrap`: request a serving certificate from the cluster. */
  readonly asksForCertificate?: boolean;
  readonly maxPods?: number;
  /** Names that pods may set beside the safe ones; `*` at the end stands for any rest. */
  readonly unsafeSysctls?: readonly string[];
  /** Containers that name no profile of seccomp have the runtime's. */
  readonly seccompDefault?: boolean;
  /** What is kept from pods; default: what has to be free. */
  readonly reserved?: Reserved;
  /** What device plugins offer, such as `nvidia.com/gpu: 2`. */
  readonly resources?: Readonly<Record<string, string>>;
  /** Overrides the resources that the Node reports, which default to the machine's. */
  readonly size?: Pick<Node["status"], "capacity" | "allocatable">;
  /** It never registers: static pods are all that it runs. */
  readonly standalone?: boolean;
  /** In a cluster that was read from a dump. */
  readonly cast?: KubeletCast;
  /** There all the same: of what pods name, its disk has only what every machine has. */
  readonly isBare?: boolean;
}
