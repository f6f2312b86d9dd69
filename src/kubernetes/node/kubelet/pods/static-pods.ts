import { assertDefined } from "../../../../shared/assert";
import { longHash } from "../../../../shared/encoding/hash";
import { Lazy } from "../../../../shared/lazy";
import { ok, type Result } from "../../../../shared/result";
import { klogS } from "../../../api/klog";
import { errorText } from "../../../api/field-error";
import { pods } from "../../../api/kinds/pod";
import { decodeObject } from "../../../api/schema/decode";
import { formatTime } from "../../../../shared/time/time";
import type { Pod, Toleration } from "../../../api/types";
import type { Process } from "../../../../machine/kernel/process";
import { TIMED_OUT, within, type Task } from "../../../../machine/kernel/task";
import { FILE_CHECK_PERIOD } from "../defaults";
import { CONFIG_HASH, CONFIG_SOURCE, fullName } from "./pod-kind";

/** Called with all static pods whenever the manifest directory changes. */
export type StaticPodsChanged = (pods: readonly Pod[]) => void;

/** Loaded lazily, because only user-written manifests can reference API objects. */
export const apiReference = new Lazy<(pod: Pod) => string | undefined>("static pod validation");

/** Fetches a manifest from a URL. Needed only by a user-edited configuration. */
export const manifestAt = new Lazy<(process: Process, url: string) => Task<Result<string, string>>>(
  "what fetches a static pod",
);

/** For the diagnosis: a kubelet's manifests by path, each as a pod or an error. */
export const staticPodsOf = new WeakMap<
  Process,
  { readonly directory: string; readonly parsed: ReadonlyMap<string, { readonly pod: Pod | string }> }
>();

const NO_API = "static pods may not reference ";
const TOLERATION: Toleration = { operator: "Exists", effect: "NoExecute" };

/**
 * Reads static pods from the host's disk, as Pod objects or user-written YAML (`pkg/kubelet/config/file.go`). Skips
 * invalid manifests, directories and hidden files.
 */
export class StaticPods {
  readonly #process: Process;
  readonly #directory: string;
  readonly #nodeName: string;
  readonly #changed: StaticPodsChanged;
  readonly #readYaml: (text: string) => Result<unknown, string>;
  /** The last content fetched from `staticPodURL`. */
  readonly #fetched = new Map<string, string>();
  readonly #parsed = new Map<string, { readonly content: unknown; readonly pod: Pod | string }>();

  constructor(
    process: Process,
    directory: string,
    nodeName: string,
    readYaml: (text: string) => Result<unknown, string>,
    changed: StaticPodsChanged,
  ) {
    this.#process = process;
    this.#readYaml = readYaml;
    this.#directory = directory.endsWith("/") ? directory : `${directory}/`;
    this.#nodeName = nodeName;
    this.#changed = changed;
  }

  *run(): Task {
    const { host, kernel } = this.#process;
    const changed = host.disk.watch(this.#directory);
    staticPodsOf.set(this.#process, { directory: this.#directory, parsed: this.#parsed });
    for (;;) {
      this.#check();
      if ((yield* within(changed.wait(), FILE_CHECK_PERIOD)) === TIMED_OUT) kernel.setQuiet(true);
    }
  }

  /** Polls a URL for an additional manifest, at the file check period (`pkg/kubelet/config/http.go`). */
  *follow(url: string): Task {
    for (; ; yield FILE_CHECK_PERIOD) {
      const text = yield* manifestAt.get()(this.#process, url);
      if (!text.ok)
        klogS(this.#process, "I", "http.go:76", "Failed to read pods from URL", { err: text.error });
      else if (text.value === "") this.#fetched.delete(url);
      else this.#fetched.set(url, text.value);
      this.#check();
    }
  }

  #check(): void {
    const { disk } = this.#process.host;
    const from = this.#directory.length;
    const names = disk.list(this.#directory).filter((name) => /^[^./][^/]*$/.test(name.slice(from)));
    names.push(...this.#fetched.keys());
    let changed = names.length !== this.#parsed.size;
    for (const name of names) {
      const content = this.#fetched.get(name) ?? disk.read(name);
      let known = this.#parsed.get(name);
      if (known?.content !== content) {
        changed = true;
        this.#parsed.set(name, (known = { content, pod: this.#read(name, content) }));
      }
      if (typeof known?.pod !== "string") continue;
      const err = known.pod.startsWith(NO_API)
        ? known.pod
        : `${name}: couldn't parse as pod(${known.pod}), please check config file`;
      klogS(this.#process, "E", "file.go:187", "Could not process manifest file", { err, path: name });
    }
    if (!changed) return;
    for (const name of this.#parsed.keys()) if (!names.includes(name)) this.#parsed.delete(name);
    this.#process.kernel.setQuiet(false);
    // Of several manifests for one pod the last by file name wins, so `etcd.yaml.bak` hides `etcd.yaml`.
    const byName = new Map<string, { readonly file: string; readonly pod: Pod }>();
    for (const [source, { pod }] of this.#parsed) {
      if (typeof pod === "string") continue;
      const file = this.#fetched.has(source) ? "" : source;
      if (file >= (byName.get(fullName(pod))?.file ?? "")) byName.set(fullName(pod), { file, pod });
    }
    this.#changed([...byName.values()].map(({ pod }) => pod));
  }

  /** Parses a manifest into a pod, or returns an error message. */
  #read(file: string, content: unknown): Pod | string {
    const read = typeof content === "string" ? this.#readYaml(content) : ok(content);
    if (!read.ok) return read.error;
    const { apiVersion, kind } = { ...(read.value as Partial<Pod> | null) };
    const missing = kind === undefined ? "Kind" : apiVersion === undefined ? "apiVersion" : undefined;
    if (missing !== undefined) return `Object '${missing}' is missing in '${JSON.stringify(read.value)}'`;
    if (apiVersion !== "v1" || kind !== "Pod") {
      const scheme = "pkg/api/legacyscheme/scheme.go:30";
      return `no kind "${kind}" is registered for version "${apiVersion}" in scheme "${scheme}"`;
    }
    const { object, problem } = decodeObject("v1", "Pod", read.value as Pod);
    const manifest = object as Pod;
    if (problem !== undefined) return problem.text;
    if (!manifest.metadata?.name || !manifest.spec) return `invalid pod: ${JSON.stringify(read.value)}`;
    const pod = this.#parse(file, manifest);
    const [fault] = pods.validateCreate(pod);
    if (fault !== undefined) return `invalid pod: ${errorText(fault)}`;
    const named = typeof content === "string" ? apiReference.get()(pod) : undefined;
    return named === undefined ? pod : NO_API + named;
  }

  /** Applies the static pod defaults (`pkg/kubelet/config/common.go` applyDefaults). */
  #parse(file: string, manifest: Pod): Pod {
    const uid = longHash(`${JSON.stringify(manifest)}|${this.#nodeName}|${file}`, 4);
    const { metadata, spec } = manifest;
    const named: Pod = {
      ...manifest,
      metadata: {
        ...metadata,
        name: `${assertDefined(metadata.name)}-${this.#nodeName}`,
        namespace: metadata.namespace ?? "default",
        uid,
        annotations: {
          ...metadata.annotations,
          [CONFIG_HASH]: uid,
          [CONFIG_SOURCE]: this.#fetched.has(file) ? "http" : "file",
          "kubernetes.io/config.seen": formatTime(this.#process.wallTime),
        },
      },
      spec: {
        ...spec,
        nodeName: this.#nodeName,
        tolerations: [...(spec.tolerations ?? []), TOLERATION],
      },
      status: { phase: "Pending" },
    };
    return pods.applyDefaults(named);
  }
}
