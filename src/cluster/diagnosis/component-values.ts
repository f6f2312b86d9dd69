/** Why a control plane component does not run, or cannot work. */

/** A file on the component's machine. `line` counts from 1. */
export type MachineFile = Readonly<{ path: string; line?: number }>;

/** Each `error` is in the words of the component or its kubelet, and may be empty. */
export interface ComponentCauses {
  exits: Readonly<{ code: number; error: string }>;
  /** Its systemd unit did not start at boot. */
  disabled: Readonly<object>;
  /** It exits for a file that the machine has, but its container does not. */
  unmounted: Readonly<{ path: string; error: string }>;
  /** The kubelet cannot start its container. */
  "cannot-start": Readonly<{ error: string }>;
  "invalid-manifest": Readonly<{ error: string }>;
  /** `foundAt` is a file of the manifest's name outside the kubelet's `directory`. */
  "no-manifest": Readonly<{ directory: string; foundAt?: string }>;
  /** The kubelet runs the pod from `duplicate`, which differs from the manifest. */
  "duplicate-manifest": Readonly<{ duplicate: string }>;
  /** The API server's flags name no member of etcd, or another authority than etcd's. */
  "wrong-etcd": Readonly<{ error: string }>;
  /** The kubeconfig names no API server. */
  "wrong-server": Readonly<{ server: string; error: string }>;
}

export type ComponentCause<Key extends keyof ComponentCauses = keyof ComponentCauses> = {
  [K in Key]: ComponentCauses[K] & Readonly<{ cause: K; file?: MachineFile }>;
}[Key];

export type ComponentDiagnosis = ComponentCause & Readonly<{ host: string; name: string }>;
