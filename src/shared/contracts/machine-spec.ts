export const MAX_WORKERS = 5000;

/** A machine in a cluster configuration. Amounts are Kubernetes quantities: `cpu: 500m`, `memory: 16Gi`. */
export interface MachineSpec {
  readonly name: string;
  readonly role: "master" | "worker";
  readonly cpu?: string;
  readonly memory?: string;
  /** The maximum number of pods. */
  readonly pods?: number;
  readonly zone?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly taints?: readonly { readonly key: string; readonly value?: string; readonly effect: string }[];
  /** Extended resources, such as `nvidia.com/gpu: 2`. */
  readonly resources?: Readonly<Record<string, string>>;
}
