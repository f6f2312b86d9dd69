/**
 * Images in the simulated registries. This file has the system and teaching images; all others (`src/world`) load
 * lazily. Sizes are the rounded compressed layer sizes of the real images. Shared layers are pulled and stored once.
 */
import { MS, SECOND } from "../../../machine/kernel/time";
import type { Hardening } from "../../../shared/contracts/hardening";
import { Lazy } from "../../../shared/lazy";
import { longHash } from "../../../shared/encoding/hash";
import { own } from "../../../shared/data/own";
import { parseImageReference, type ImageReference } from "../../../shared/kubernetes/image-reference";
import type { Behaviour, Serving } from "./programs/behaviour";
import type { Executable } from "./programs/call";
import { PLAIN } from "./programs/log-lines";
import type { Kernel } from "../../../machine/kernel/kernel";
import type { Ownership } from "./cri/file-tree";
import type { ContainerConfig } from "./cri/types";

const KIB = 1024;
export const MIB = 1024 * KIB;

/** A layer: its name (unique over all images) and size in bytes. */
export interface Layer {
  readonly id: string;
  readonly size: number;
}

/** Image families by toolset. `none` has no shell, and `old busybox` predates 1.29. */
export type Tools =
  | "none"
  | "busybox"
  | "old busybox"
  | "old busybox with curl"
  | "alpine"
  | "alpine with curl"
  | "debian"
  | "debian with curl"
  | "teaching"
  | "etcd";

export interface Image {
  /** Layers below the last one, shared where ids are equal. */
  readonly base: readonly Layer[];
  /** Size of the layer that differs from tag to tag. */
  readonly size: number;
  /** The shell and the commands that it has (for `command: [sh, -c, …]`, exec, probes and hooks). */
  readonly tools: Tools;
  /** Tools in addition to the family's. */
  readonly more?: readonly string[];
  readonly entrypoint?: readonly string[];
  readonly cmd?: readonly string[];
  /** The image's own programs, by name. */
  readonly programs?: Readonly<Record<string, Behaviour | Executable>>;
  /** Handles any unknown command, for images whose contents are not modeled. */
  readonly anything?: Executable;
  /** Nothing is known of the image, except perhaps its ports. */
  readonly isUnknown?: true;
  /** Additional tools that slim tags omit. */
  readonly unlessSlim?: readonly string[];
  /** The program calls the API even without a dedicated service account. */
  readonly callsApi?: boolean;
  /** A database or broker: separate replicas have separate data unless they are set up to replicate. */
  readonly keepsData?: boolean;
  readonly labels?: Readonly<Record<string, string>>;
  /** Declared ports (`EXPOSE`). */
  readonly exposes?: readonly number[];
  /** Declared volumes (`VOLUME`). */
  readonly volumes?: readonly string[];
  /** Text files by path. */
  readonly files?: Readonly<Record<string, string>>;
  /** The paths of executable files. */
  readonly scripts?: readonly string[];
  /** Owners and modes by path. A path that is not in `files` is a folder. */
  readonly ownership?: Readonly<Record<string, Ownership>>;
  /** The result of `docker build`, so its `user` is that of a Dockerfile. */
  readonly isBuilt?: true;
  readonly env?: Readonly<Record<string, string>>;
  /** The version's environment variable, the latest version, and the last patch of older releases. */
  readonly version?: {
    readonly variable: string;
    readonly newest: string;
    readonly patched?: (tag: string) => string;
  };
  /** With this pod label, the program needs custom resources, which a twin does not have. */
  readonly gatewayLabel?: string;
  /** The process title in `ps`. Defaults to the command line. */
  readonly title?: string;
  /** A child process, restarted on SIGHUP: e.g. `nginx: worker process` as user `101`. */
  readonly worker?: { readonly title: string; readonly user: string };
  /** The default user (root if unset) and working directory (`/` if unset). */
  readonly user?: string;
  readonly folder?: string;
  /** A directory owned by `user`. */
  readonly home?: string;
  readonly hardening?: Hardening;
  /** Pulling requires registry credentials. */
  readonly isPrivate?: boolean;
  /** The only tags that a teaching image has. Default: any that looks like a version. */
  readonly onlyTags?: readonly string[];
}

const alpine: Layer = { id: "alpine:3.22", size: 3686 * KIB };
const distroless: Layer = { id: "distroless:static", size: 820 * KIB };

const app: Serving = { ports: [8080], onlyTcp: true, latency: [2 * MS, 8 * MS], cpuPerRequest: 2 * MS };

/** Typical program behavior: no logs, low usage, and a prompt exit on SIGTERM. */
export const DEFAULT_BEHAVIOR: Behaviour = {
  startup: 0,
  memoryBytes: 8 * MIB,
  leak: 0,
  cpuMilli: 1,
  onTerm: { kind: "drain", code: 0 },
  logFormat: {},
  configurable: false,
};

function component(size: number, programs?: Image["programs"]): Image {
  const image: Image = { base: [distroless], size: size * MIB, tools: "none" };
  const [program] = Object.keys(programs ?? {});
  return program === undefined ? image : { ...image, entrypoint: [`/${program}`], programs: programs ?? {} };
}

/** A component's flag help, or undefined if it is not modeled. */
export const componentHelp = new Lazy<(name: string) => string | undefined>("the help of components");

/** A component image whose binary prints its version or flags when run manually. */
const componentWithCli = (name: string, size: number): Image => ({
  ...component(size),
  programs: {
    *[name]({ words, context: { container }, out, err }) {
      const version = /:v?([\d.]+)/.exec(container.image)?.[1] ?? "";
      const help = words.some((word) => /^(?:-h|--help)$/.test(word)) ? componentHelp.get()(name) : undefined;
      if (help !== undefined) {
        out(help);
        return 0;
      }
      const wantsVersion = words.includes("--version");
      if (!wantsVersion) err(`${name}: it runs already; here it says its --version alone\n`);
      else if (name === "etcd")
        out(`etcd Version: ${version}\nGit SHA: Not provided (use ./build instead of go build)\n`);
      else out(`Kubernetes v${version}\n`);
      return wantsVersion ? 0 : 1;
    },
  },
});

function lesson(behaviour: Partial<Behaviour>): Image {
  const whole = {
    ...DEFAULT_BEHAVIOR,
    configurable: true,
    logFormat: PLAIN,
    memoryBytes: 24 * MIB,
    ...behaviour,
  };
  return { base: [alpine], size: 18 * MIB, tools: "teaching", entrypoint: ["app"], programs: { app: whole } };
}

/** The program of `kubarium/controller`. */
export const controllerProgram = new Lazy<Executable>("the runtime of users' controllers");

/** The start of the repositories that exist only in Kubarium. */
export const TEACHING = "docker.io/kubarium/";

const SYSTEMS: Readonly<Record<string, readonly [string, string, string]>> = {
  alpine: ["Alpine Linux v3.22", "alpine", "3.22.0"],
  debian: ["Debian GNU/Linux 13 (trixie)", "debian", "13"],
};

/** Debian accounts that manifests commonly use. */
const DEBIAN_ACCOUNTS = {
  "/etc/passwd":
    "root:x:0:0:root:/root:/bin/sh\nwww-data:x:33:33:www-data:/var/www:/usr/sbin/nologin\n" +
    "nobody:x:65534:65534:nobody:/:/bin/false\n",
  "/etc/group": "root:x:0:\nwww-data:x:33:\nnogroup:x:65534:\n",
};

/** An image's files: its own, and those that identify its base system. */
export function textsOf(image: Image | undefined): Readonly<Record<string, string>> {
  const base = image?.base
    .map(({ id }) => own(SYSTEMS, id.replace(/:.*/, "")))
    .find((known) => known !== undefined);
  if (base === undefined) return image?.files ?? {};
  const [title, id, version] = base;
  const lines = [
    `PRETTY_NAME="${title}"`,
    `NAME="${title.replace(/ (?:v?\d.*)$/, "")}"`,
    `VERSION_ID="${version}"`,
    `ID=${id}`,
  ];
  return {
    "/etc/os-release": `${lines.join("\n")}\n`,
    ...(id === "debian" && DEBIAN_ACCOUNTS),
    ...image?.files,
  };
}

/** By repository; the programs of components are supplied by the cluster's composition. */
const IMAGES: Readonly<Record<string, Image>> = {
  "registry.k8s.io/pause": component(1, {
    pause: { ...DEFAULT_BEHAVIOR, memoryBytes: MIB / 2, cpuMilli: 0, versionText: "pause.c" },
  }),
  "registry.k8s.io/etcd": { ...componentWithCli("etcd", 22), tools: "etcd" },
  "registry.k8s.io/kube-apiserver": componentWithCli("kube-apiserver", 27),
  "registry.k8s.io/kube-controller-manager": componentWithCli("kube-controller-manager", 22),
  "registry.k8s.io/kube-scheduler": componentWithCli("kube-scheduler", 17),
  "registry.k8s.io/kube-proxy": { ...component(25), more: ["iptables", "iptables-save"] },
  "registry.k8s.io/coredns/coredns": { ...component(22), entrypoint: ["/coredns"] },
  "registry.k8s.io/cloud-controller-manager": component(19),
  "registry.k8s.io/metrics-server/metrics-server": { ...component(21), entrypoint: ["/metrics-server"] },
  [`${TEACHING}web`]: lesson({ startup: 300 * MS, serving: app }),
  [`${TEACHING}shop`]: {
    ...lesson({ startup: 300 * MS, serving: { ...app, paths: ["/", "/healthz", "/readyz", "/livez"] } }),
    onlyTags: ["1.0", "1.1", "2.0"],
  },
  [`${TEACHING}slow-start`]: lesson({ startup: 30 * SECOND, serving: app }),
  [`${TEACHING}crash`]: lesson({ ends: { after: 5 * SECOND, code: 1 } }),
  [`${TEACHING}leak`]: lesson({ leak: 4 * MIB, startup: 300 * MS, serving: app }),
  [`${TEACHING}controller`]: {
    ...component(2, { controller: (call) => controllerProgram.get()(call) }),
    callsApi: true,
  },
  [`${TEACHING}job`]: lesson({ ends: { after: 10 * SECOND, code: 0 } }),
};

/** A release that crashes before it listens. It runs long enough for the kubelet to report it as running. */
const BROKEN_WEB: Image = lesson({
  ends: { after: 2 * SECOND, code: 1 },
  logFormat: {
    ...PLAIN,
    start: () => ["loading templates"],
    end: () => "fatal: open templates/index.html: no such file or directory",
  },
});

const VERSION = /^(?:latest|stable|alpine|v?\d+(?:[.-][0-9A-Za-z]+)*)$/;

/** The reason for a failed lookup: unknown host, no registry on localhost, unknown repository or unknown tag. */
export type Absent = "no host" | "nobody there" | "no repository" | "no tag";

/** Resolves all images outside this file. */
export type Registries = (reference: ImageReference) => Image | Absent;

/** The images of third-party products. */
export const worldImages = new Lazy<Registries>("the images of the world");

export const namesOfCluster = Object.keys(IMAGES);

/** Looks up a system or teaching image by repository. */
export function imageOfCluster(repository: string): Image | undefined {
  return own(IMAGES, repository);
}

export const isDebianBased = (image: Image | undefined): boolean =>
  image?.tools?.startsWith("debian") === true || image?.tools === "etcd";

const BUILT = "localhost/built/";
const scopes = new WeakMap<Kernel, object>();
/** User-built images by scope and content hash. They are garbage collected with their cluster. */
const built = new WeakMap<object, Map<string, Image>>();

/** An opaque key for a cluster's builds. Unlike the kernel, it can be stored on a disk. */
export function buildScopeOf(kernel: Kernel): object {
  const scope = scopes.get(kernel) ?? {};
  scopes.set(kernel, scope);
  return scope;
}

/**
 * @param made all build inputs
 * @param version the base image's tag, which its programs report as their version
 * @returns the name under which the image can be run
 */
export function keepBuilt(kernel: Kernel, image: Image, made: string, version: string): string {
  const repository = BUILT + longHash(made, 4);
  const scope = buildScopeOf(kernel);
  built.set(scope, (built.get(scope) ?? new Map<string, Image>()).set(repository, image));
  return `${repository}:${version}`;
}

/** Kubernetes image tags allow only alpha, beta and rc suffixes. */
const UNRELEASED = /^registry\.k8s\.io\/kube-[\w-]+:v[\d.]+-(?!alpha|beta|rc)/;

export function lookUpInRegistry(reference: ImageReference): Image | Absent {
  const { repository, tag } = reference;
  if (repository === `${TEACHING}web` && tag === "broken") return BROKEN_WEB;
  const image = own(IMAGES, repository);
  if (image?.onlyTags?.includes(tag) === false) return "no tag";
  if (image !== undefined) return VERSION.test(tag) && !UNRELEASED.test(reference.full) ? image : "no tag";
  if (repository.startsWith(TEACHING)) return "no repository";
  return worldImages.get()(reference);
}

/** Resolves a reference. Returns undefined for an unknown repository or tag. */
export function findImage(reference: ImageReference): Image | undefined {
  const found = lookUpInRegistry(reference);
  return typeof found === "string" ? undefined : found;
}

/** Resolves a container's image, including locally built ones. */
export function imageOf(config: Pick<ContainerConfig, "image" | "runs" | "buildScope">): Image | undefined {
  const { image, runs = image, buildScope } = config;
  const reference = parseImageReference(runs);
  return (
    reference && ((buildScope && built.get(buildScope)?.get(reference.repository)) ?? findImage(reference))
  );
}

/** The layers of one tag of an image, lowest first. */
export function layersOf(image: Image, reference: ImageReference): readonly Layer[] {
  // Slim tags omit most of a language image's size.
  const share =
    image.unlessSlim === undefined
      ? 1
      : /alpine/.test(reference.full)
        ? 12
        : /slim/.test(reference.full)
          ? 4
          : 1;
  return [...image.base, { id: reference.full, size: Math.round(image.size / share) }];
}
