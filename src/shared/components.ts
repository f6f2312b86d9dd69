/** The components that can be looked into, by the name of their process, each with the picture that shows it. */
export const COMPONENTS = {
  "kube-apiserver": "apiserver",
  etcd: "etcd",
  "kube-scheduler": "scheduler",
  "kube-controller-manager": "controller",
  "cloud-controller-manager": "controller",
  kubelet: "kubelet",
  containerd: "kubelet",
  "kube-proxy": "proxy",
} as const;

export type Component = keyof typeof COMPONENTS;
export type PictureKind = (typeof COMPONENTS)[Component];

export const isComponent = (name: string): name is Component => Object.hasOwn(COMPONENTS, name);

/** Where somebody looks. */
export interface InsidePlace {
  readonly component: Component;
  /** Without it: the one that leads, or else the one that worked last. */
  readonly host?: string | undefined;
  /** One of its controllers, by the name that `--controllers` knows. Without it: the one that worked last. */
  readonly loop?: string | undefined;
  /** Without it: the round of the user's last action, or else the newest. */
  readonly round?: number | undefined;
  /** In the place of `round`: the one behind this sentence of the story. */
  readonly behind?: { readonly fact: number; readonly at: number } | undefined;
  /** Only what an action brings about from this time on is shown unasked: a learner is to guess first. */
  readonly since?: number | undefined;
  /** What is chosen in the picture, such as a key of etcd. */
  readonly detail?: string | undefined;
}

/** As an address has it: `worker-2/kubelet`, `kube-scheduler`, `kube-controller-manager/deployment-controller`. */
export function placeOfPath(path: string): InsidePlace | null {
  const parts = path.split("/");
  const at = isComponent(parts[1] ?? "") ? 1 : 0;
  const component = parts[at] ?? "";
  return isComponent(component) ? { component, host: parts[at - 1], loop: parts[at + 1] } : null;
}

export const pathOfPlace = ({ host, component, loop }: InsidePlace): string =>
  [host, component, loop].filter(Boolean).join("/");

/** What a page shows of the inside. A class follows it. */
export interface InsideState {
  /** null: the machines are shown. */
  readonly place: InsidePlace | null;
  /** The user's last action is followed from component to component. */
  readonly following: boolean;
  /** The station that is told, of which round. A round that is not named here is told from its first. */
  readonly told: { readonly round: number; readonly station: number } | null;
}
