/** Records the user's newest apply and its rejected objects. It only observes, so it is in no hash. */
import { findByName } from "../kubernetes/api/registry";
import { refusalOf, withoutQuotedSecret } from "../kubernetes/api/requests/refusal";
import { parseRequestInfo } from "../kubernetes/api/requests/request-info";
import type { Kernel } from "../machine/kernel/kernel";
import type { Process } from "../machine/kernel/process";
import { SECOND, type Micros } from "../machine/kernel/time";
import type { ApplyView, RejectedObject, UnsentManifest } from "../shared/contracts/apply";
import { at as valueAt } from "../shared/data/record";
import { applyObservers, type AppliedObject, type ApplyObserver } from "../tools/kubectl/apply-observer";
import { providedBy, withOrder } from "./apply-order";
import type { HistoryEntry, HttpRequestSpec } from "./commands";

const MAX_LISTED = 50;
/** A real client's requests do not say which command sent them. A longer pause starts another apply. */
const MAX_PAUSE = 2 * SECOND;
/** The field managers of kubectl's commands that take no manifest, such as `label` or `run`. */
const IMPERATIVE = /^kubectl-(?!client-side-apply|create|replace|edit)/;

type Request = Pick<HttpRequestSpec, "method" | "path" | "body">;
type Response = Parameters<ApplyObserver["onResponse"]>[2];

interface Apply {
  readonly entry: number;
  readonly at: Micros;
  lastEntry: number;
  lastAt: Micros;
  /** The program, or a real client's User-Agent. */
  sender: Process | string;
  /** The latest outcome of each object, by `KIND/NAMESPACE/NAME`; undefined if it was accepted. */
  readonly objects: Map<string, RejectedObject | undefined>;
  /** The dependencies that its accepted objects provide for others. */
  readonly provided: Set<string>;
  /** The UIDs of the objects that it has read or written. */
  readonly seen: Set<string>;
}

function textAt(value: unknown, path: string): string {
  const found = valueAt(value, path);
  return typeof found === "string" ? found : "";
}

export class ApplyLog implements ApplyObserver {
  readonly #kernel: Kernel;
  readonly #entries: readonly HistoryEntry[];
  #apply: Apply | undefined;
  #view: ApplyView | undefined;
  /** The first manifest that the newest such program did not send. */
  unsent: { readonly process: Process; readonly at: Micros; readonly manifest: UnsentManifest } | undefined;
  /** The latest `kubectl apply` of each object by UID, with the index of its history entry. */
  readonly applied = new Map<string | undefined, AppliedObject & { readonly entry: number }>();
  /** For each `KIND/NAMESPACE/NAME`, the history entry of the latest apply whose manifest was accepted. */
  readonly acceptedEntries = new Map<string, number>();

  constructor(kernel: Kernel, entries: readonly HistoryEntry[]) {
    this.#kernel = kernel;
    this.#entries = entries;
    applyObservers.set(kernel, this);
  }

  /** Keeps its reference until the apply makes progress. */
  get last(): ApplyView | undefined {
    if (this.#apply === undefined || this.#view !== undefined) return this.#view;
    const { entry, lastEntry, at, objects } = this.#apply;
    const all = this.rejectedSince(entry);
    const [only] = objects.size === 1 ? objects.keys() : [];
    return (this.#view = {
      entry,
      lastEntry,
      at,
      only,
      rejected: all.slice(0, MAX_LISTED),
      rejectedCount: all.length,
    });
  }

  /** All rejected objects of the newest apply, unless it began before this history entry. */
  rejectedSince(entry: number): readonly RejectedObject[] {
    if (this.#apply === undefined || this.#apply.entry < entry) return [];
    const rejected = [...this.#apply.objects.values()].filter((object) => object !== undefined);
    return withOrder(rejected, this.#apply.provided);
  }

  /** True if the newest apply has read or written this object. */
  hasSeen(uid: string | undefined): boolean {
    return uid !== undefined && this.#apply?.seen.has(uid) === true;
  }

  onApplied(process: Process, applied: AppliedObject): void {
    const entry = this.#applyOf(process)?.entry;
    if (entry === undefined) return;
    const { uid, namespace = "", name = "" } = applied.object.metadata ?? {};
    this.applied.set(uid, { ...applied, entry });
    // kubectl sends no write for an unchanged object.
    this.acceptedEntries.set(`${applied.mapping.kind}/${namespace}/${name}`, entry);
  }

  onResponse(process: Process, request: Request, response: Response): void {
    this.#record(this.#applyOf(process), request, response);
  }

  onUnsent(process: Process, object: RejectedObject & UnsentManifest): void {
    const objects = this.#applyOf(process)?.objects;
    objects?.set(`${objects.size}`, object);
    const manifest = { file: object.file, fault: object.fault };
    if (this.unsent?.process !== process) this.unsent = { process, at: this.#kernel.now, manifest };
  }

  /** Call while an `http` command is applied. @returns a function for its response, if it is part of an apply */
  observe(request: HttpRequestSpec): ((response: Response) => void) | undefined {
    const { method, path, headers } = request;
    // The page's own buttons send no User-Agent.
    const sender = headers?.["user-agent"];
    const entry = this.#entries.length - 1;
    if (!sender || method === "GET" || method === "DELETE" || this.#entries[entry]?.command.setup)
      return undefined;
    const { group, resource, subresource, query } = parseRequestInfo(method, path);
    const isReview = group === "authorization.k8s.io" || group === "authentication.k8s.io";
    const isRoutine = resource === "leases" || resource === "events";
    if (
      isReview ||
      isRoutine ||
      subresource ||
      query["dryRun"] ||
      IMPERATIVE.test(query["fieldManager"] ?? "")
    )
      return undefined;
    const known = this.#apply;
    const continues = known?.sender === sender && this.#kernel.now - known.lastAt < MAX_PAUSE;
    const apply = continues ? known : this.#begin(entry, sender);
    apply.lastEntry = entry;
    return (response) => this.#record(apply, request, response);
  }

  /** All programs of one command line make one apply. A lesson's own lines make none. */
  #applyOf(process: Process): Apply | undefined {
    this.#view = undefined;
    if (this.#apply?.sender === process) return this.#apply;
    const entry = this.#entries.findLastIndex(({ command }) => command.type === "shell" && !command.hidden);
    if (entry < 0 || this.#entries[entry]?.command.setup) return undefined;
    if (this.#apply?.entry !== entry) return this.#begin(entry, process);
    this.#apply.sender = process;
    return this.#apply;
  }

  #begin(entry: number, sender: Process | string): Apply {
    const { now } = this.#kernel;
    this.#view = undefined;
    const times = { entry, at: now, lastEntry: entry, lastAt: now };
    return (this.#apply = { ...times, sender, objects: new Map(), provided: new Set(), seen: new Set() });
  }

  #record(apply: Apply | undefined, { method, path, body }: Request, response: Response): void {
    const { status } = response;
    const { resource, namespace, name: nameInPath } = parseRequestInfo(method, path);
    apply?.seen.add(textAt(response.body, "metadata.uid"));
    // An apply reads each object first, and gives it up if it may not.
    const isRelevant = method === "GET" ? status === 403 && nameInPath !== "" : method !== "DELETE";
    if (apply === undefined || resource === "" || status === 0 || !isRelevant) return;
    const kind = textAt(body, "kind") || (findByName(resource)?.kind ?? resource);
    const name = nameInPath || textAt(body, "metadata.name") || textAt(body, "metadata.generateName");
    // Helm's --create-namespace expects this.
    const isHarmless = kind === "Namespace" && textAt(response.body, "reason") === "AlreadyExists";
    const object = { kind, namespace: kind === "Namespace" ? "" : namespace, name };
    const message = withoutQuotedSecret(path, textAt(response.body, "message"));
    const key = `${kind}/${object.namespace}/${name}`;
    if (status < 400) {
      this.acceptedEntries.set(key, apply.entry);
      for (const one of providedBy(response.body)) apply.provided.add(one);
    }
    apply.objects.set(
      key,
      status < 400 || isHarmless
        ? undefined
        : { ...object, status, message, refusal: refusalOf(response.body) },
    );
    apply.lastAt = this.#kernel.now;
    this.#view = undefined;
  }
}
