/** The core's only interface to third-party products. `src/lazy` populates it from `src/world`. */
import { Lazy } from "../shared/lazy";
import type { Host } from "./kernel/host";
import type { Program } from "./kernel/process";
import type { Registries } from "./node/runtime/image-catalog";
import type { Sites } from "./sites/sites";
import type { ShellProgram } from "./userland/shell/shell-io";
import { own } from "../shared/data/own";

/** A program that people type. */
export interface Tool {
  readonly run: ShellProgram;
  /** The machines that have it before somebody installs it; default: all. */
  readonly on?: readonly Host["kind"][];
  /** It cannot run in a container. */
  readonly needsMachine?: boolean;
  /** Its line in the terminal's `help`. */
  readonly help?: readonly [args: string, does: string];
  /** apt has a package of its name once the sources have such a line. */
  readonly aptSource?: RegExp;
}

/** A service that every node has, switched off. Installing the package of its name starts it. */
export interface InstalledUnit {
  readonly name: string;
  readonly aliases: readonly string[];
  readonly description: string;
  readonly program: Program;
  /** Their texts by their paths, written when somebody looks. */
  readonly files: Readonly<Record<string, () => string>>;
}

/** What the core looks up about products, by a name that it meets. */
interface Trait {
  /** By a program that packages bring: the image that has its model. */
  readonly packaged: string;
  /** By a plugin's file in /etc/cni/net.d: the process that gives addresses, and the error without it. */
  readonly cniDaemons: { readonly process: string; readonly error: string };
  /** By a RuntimeClass's handler: the kernel that it plays for its pods. */
  readonly guestKernels: { readonly release: string; readonly log: readonly string[] };
  /** By user agent: the page served by a program that would otherwise return only its name. */
  readonly emptyPages: string;
  /** By `spec.controller` of an IngressClass: it is modelled, and people reach it through such a Service. */
  readonly ingressControllers: { readonly service?: RegExp };
}

/** A product's `traits.ts`: data alone. */
export type Traits = { readonly [K in keyof Trait]?: Readonly<Record<string, Trait[K]>> };

export const world = {
  /** These two alone are there before a cluster boots. */
  units: new Lazy<readonly InstalledUnit[]>("the services of other products"),
  traits: new Lazy<readonly Traits[]>("the traits of other products"),
  images: new Lazy<Registries>("the images of the world"),
  tools: new Lazy<ReadonlyMap<string, Tool>>("the tools of other products"),
  sites: new Lazy<Sites>("the world outside"),
} as const;

export const installedUnit = (name: string): InstalledUnit | undefined =>
  world.units.get().find((unit) => unit.name === name || unit.aliases.includes(name));

/** True for a tool that must be installed first. Only built-in programs can run before the tools have loaded. */
export const lacksTool = ({ kind }: Host, name: string): boolean =>
  world.tools.ifLoaded?.get(name)?.on?.includes(kind) === false;

export function traitOf<K extends keyof Trait>(kind: K, name: string | undefined): Trait[K] | undefined {
  if (name === undefined) return undefined;
  return world.traits.get().find((one) => own(one[kind], name) !== undefined)?.[kind]?.[name];
}
