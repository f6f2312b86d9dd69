/** Gatekeeper: creates CRDs from templates, mutates and validates admission requests, and audits existing objects. */
import type { AdmissionDecision, Review } from "../kit/admission-review";
import {
  customResourceDefinitions,
  deepEqual,
  formatTime,
  namespaces,
  resources,
  validateSchema,
  type ApiObject,
  type Namespace,
  type ResourceDefinition,
  type Schema,
} from "../kit/api";
import { isAlreadyExists, type Informer, type RestClient } from "../kit/client";
import { definitionOf, follow } from "../kit/custom-kinds";
import { SECOND, type Micros, type Task } from "../kit/kernel";
import { patchStatus } from "../kit/objects";
import type { Custom } from "../kit/operands";
import { definedAs, isAmong, reviewOf, type PolicyEngine } from "../kit/policy-engine";
import { reconcile } from "../kit/reconcile";
import type { Call } from "../kit/runtime";
import { at, matchesWildcards, isRecord, recordsIn, textIn, textsIn, parseWildcards } from "../kit/shared";
import { isAbout, readTemplate, violationsOf, type Template } from "./constraints";
import { mutated } from "./mutators";

const TEMPLATES = definitionOf("templates.gatekeeper.sh/v1", "ConstraintTemplate", "constrainttemplates");
/** Gatekeeper before 3.6 does not serve v1. */
const OLD_TEMPLATES = definitionOf(`${TEMPLATES.group}/v1beta1`, TEMPLATES.kind, TEMPLATES.resource);
const CONFIGS = definitionOf("config.gatekeeper.sh/v1alpha1", "Config", "configs", true);
const MUTATORS = ["Assign", "AssignMetadata", "ModifySet"].map((kind) =>
  definitionOf("mutations.gatekeeper.sh/v1", kind, kind.toLowerCase()),
);
const GROUP = "constraints.gatekeeper.sh";
const IGNORE = "admission.gatekeeper.sh/ignore";

/** Intervals for template polling and for audits. */
const INTERVAL = SECOND;
const AUDIT = 60 * SECOND;
/** Maximum number of violations in a constraint's status. */
const MAX_LISTED = 20;

/** An enforced template and its constraints. */
interface Kind {
  readonly made: string;
  readonly template: Template;
  readonly def: ResourceDefinition<Custom>;
  readonly constraints: Informer<Custom>;
}

interface Violation {
  readonly constraint: Custom;
  readonly kind: string;
  readonly action: string;
  readonly message: string;
}

export class Gatekeeper implements PolicyEngine {
  readonly #client: RestClient;
  readonly #call: Call;
  readonly #templates: Informer<Custom>;
  readonly #configs: Informer<Custom>;
  readonly #namespaces: Informer<Namespace>;
  readonly #mutators: readonly Informer<Custom>[];
  readonly #kinds = new Map<string, Kind>();
  /** Synced objects available to templates, by group, version and kind. */
  readonly #synced = new Map<string, Informer<ApiObject>>();

  constructor(client: RestClient, call: Call) {
    this.#client = client;
    this.#call = call;
    this.#templates = follow(
      client,
      /:v3\.[0-5]\./.test(call.context.container.image) ? OLD_TEMPLATES : TEMPLATES,
    );
    this.#configs = follow(client, CONFIGS);
    this.#mutators = MUTATORS.map((def) => follow(client, def));
    this.#namespaces = follow(client, namespaces);
  }

  *run(): Task {
    const { words, process } = this.#call;
    const audits =
      words.includes("--operation=audit") || !words.some((word) => word.startsWith("--operation="));
    const { def } = this.#templates;
    if (audits)
      reconcile(this.#client, this.#call, { for: def, reconcile: (one) => this.#updateStatus(one) });
    let next = process.kernel.now + AUDIT;
    for (;;) {
      for (const template of this.#templates.list()) yield* this.#load(template);
      for (const [name, { constraints }] of this.#kinds)
        if (!this.#templates.list().some(({ metadata }) => metadata.name === name)) {
          constraints.stop();
          this.#kinds.delete(name);
          yield* this.#client.delete(customResourceDefinitions, undefined, `${name}.${GROUP}`);
        }
      this.#sync();
      if (audits && process.kernel.now >= next) {
        next += AUDIT;
        yield* this.#audit();
      }
      yield INTERVAL;
    }
  }

  /** Loads the current generation of a template. */
  *#load(template: Custom): Task {
    const { name, uid, generation } = template.metadata;
    const made = `${uid}/${generation}`;
    const known = this.#kinds.get(name);
    if (known?.made === made) return;
    const read = readTemplate(template.spec);
    const kind = textIn(at(template.spec, "crd.spec.names"), "kind");
    if (typeof read === "string" || kind === "") return;
    const crd = constraintKind(template, kind);
    const created = yield* this.#client.create(customResourceDefinitions, undefined, crd);
    if (!created.ok && isAlreadyExists(created.error)) {
      const body = { spec: crd.spec };
      yield* this.#client.patch(customResourceDefinitions, undefined, crd.metadata.name, {
        type: "merge",
        body,
      });
    } else if (!created.ok) this.#call.err(`error creating constraint kind: ${created.error.message}\n`);
    const def = known?.def ?? definitionOf(`${GROUP}/v1beta1`, kind, name);
    this.#kinds.set(name, {
      made,
      template: read,
      def,
      constraints: known?.constraints ?? follow(this.#client, def),
    });
  }

  /** Updates a template's status once it is enforced. */
  *#updateStatus(template: Custom): Task<Micros | void> {
    const { name, uid, generation } = template.metadata;
    if (this.#kinds.get(name)?.made !== `${uid}/${generation}`) return INTERVAL;
    const byPod = [{ id: this.#call.context.sandbox.name, observedGeneration: generation, templateUID: uid }];
    return yield* patchStatus(this.#client, this.#templates.def, template, { byPod, created: true });
  }

  /** Starts informers for the kinds that the Config syncs. */
  #sync(): void {
    for (const { spec } of this.#configs.values())
      for (const wanted of recordsIn(at(spec, "sync.syncOnly"))) {
        const def = definedAs(textIn(wanted, "group"), textIn(wanted, "kind"));
        if (def === undefined || this.#synced.has(def.kind)) continue;
        this.#synced.set(def.kind, follow(this.#client, def));
      }
  }

  /** Builds `data.inventory` for templates. */
  #inventory(): unknown {
    type Tree = Record<string, Record<string, Record<string, ApiObject>>>;
    const cluster: Tree = {};
    const namespace: Record<string, Tree> = {};
    for (const { def, ...informer } of [...this.#synced.values()].map((one) => ({
      def: one.def,
      all: one.list(),
    })))
      for (const object of informer.all) {
        const home = object.metadata.namespace;
        const tree = home === undefined ? cluster : (namespace[home] ??= {});
        const kinds = (tree[def.apiVersion] ??= {});
        (kinds[def.kind] ??= {})[object.metadata.name ?? ""] = object;
      }
    return { cluster, namespace };
  }

  judge(path: string, review: Review): AdmissionDecision {
    const { object, userInfo, kind } = review;
    if (path.startsWith("/v1/mutate")) return this.#mutate(review);
    if (path.startsWith("/v1/admitlabel")) {
      const isSet = object?.metadata.labels?.[IGNORE] !== undefined && !this.#isExempt(review.name);
      const message = `Only exempt namespace can have the ${IGNORE} label`;
      return isSet ? { refused: { message, code: 403, reason: "Forbidden" } } : {};
    }
    if (userInfo.groups.includes(`system:serviceaccounts:${this.#call.context.sandbox.namespace}`)) return {};
    if (kind.group === TEMPLATES.group && object !== null) {
      const read = readTemplate(at(object, "spec"));
      return typeof read === "string" ? { refused: { message: read, code: 422 } } : {};
    }
    const found = this.#isExcluded(review.namespace, "webhook") ? [] : this.#violations(review);
    const texts = (action: string): readonly string[] =>
      found
        .filter((one) => one.action === action)
        .map(({ constraint, message }) => `[${constraint.metadata.name}] ${message}`);
    const denied = texts("deny");
    const warnings = texts("warn");
    if (denied.length === 0) return { warnings };
    return { refused: { message: denied.join("\n"), code: 403, reason: "Forbidden" }, warnings };
  }

  #mutate(review: Review): AdmissionDecision {
    const { object } = review;
    if (object === null || this.#isExcluded(review.namespace, "mutation-webhook")) return {};
    const namespace = this.#namespaces.get(review.namespace);
    let made: unknown = object;
    for (const mutators of this.#mutators)
      for (const mutator of mutators.list())
        if (isAbout(mutator, review, namespace)) made = mutated(made, mutators.def.kind, mutator, review);
    const fields = Object.entries(isRecord(made) ? made : {});
    const changed = fields.filter(([name, value]) => !deepEqual(value, at(object, name)));
    return { changes: changed.map(([name, value]) => ({ op: "add", path: `/${name}`, value })) };
  }

  #isExempt(namespace: string): boolean {
    const flag = "--exempt-namespace=";
    return this.#call.words.some((word) => word === flag + namespace);
  }

  /** Whether the Config excludes a namespace. */
  #isExcluded(namespace: string, process: string): boolean {
    return [...this.#configs.values()].some(({ spec }) =>
      recordsIn(at(spec, "match")).some(({ processes, excludedNamespaces }) => {
        const isMeant = textsIn(processes).some((one) => one === "*" || one === process);
        return (
          isMeant &&
          textsIn(excludedNamespaces).some((one) => matchesWildcards(namespace, parseWildcards(one, "*")))
        );
      }),
    );
  }

  #violations(review: Review): readonly Violation[] {
    const namespace = this.#namespaces.get(review.namespace);
    const inventory = this.#inventory();
    return [...this.#kinds.values()].flatMap(({ template, def, constraints }) =>
      constraints
        .list()
        .filter((constraint) => isAbout(constraint, review, namespace))
        .flatMap((constraint) =>
          violationsOf(template, constraint, review, namespace, inventory).map((message) => ({
            constraint,
            kind: def.kind,
            action: textIn(constraint.spec, "enforcementAction") || "deny",
            message,
          })),
        ),
    );
  }

  /** Records violations by existing objects in each constraint's status. */
  *#audit(): Task {
    const found = new Map<Custom, object[]>();
    const asked = new Map<ResourceDefinition, readonly ApiObject[]>();
    const all = [...this.#kinds.values()].flatMap(({ def, constraints }) =>
      constraints.list().map((constraint) => ({ def, constraint })),
    );
    for (const { constraint } of all) {
      found.set(constraint, []);
      for (const def of concernedBy(constraint))
        if (!asked.has(def)) {
          const list = yield* this.#client.list(def, undefined, { quiet: true });
          asked.set(def, list.ok ? list.value.items : []);
        }
    }
    for (const [def, objects] of asked)
      for (const object of objects) {
        const review = reviewOf(def, object);
        if (this.#isExcluded(review.namespace, "audit")) continue;
        for (const { constraint, action, message } of this.#violations(review)) {
          const { group, version, kind } = def;
          const { name, namespace } = review;
          const where = namespace === "" ? { name } : { name, namespace };
          found.get(constraint)?.push({ enforcementAction: action, group, version, kind, message, ...where });
        }
      }
    for (const { def, constraint } of all) {
      const violations = found.get(constraint) ?? [];
      const status = {
        auditTimestamp: formatTime(this.#client.process.wallTime),
        totalViolations: violations.length,
        violations: violations.slice(0, MAX_LISTED),
      };
      const options = { type: "merge", body: { status }, subresource: "status", quiet: true } as const;
      yield* this.#client.patch(def, undefined, constraint.metadata.name, options);
    }
  }
}

/** The kinds that a constraint matches, by default all listable kinds. Events and Leases are always excluded. */
function concernedBy(constraint: Custom): readonly ResourceDefinition[] {
  const wanted = recordsIn(at(constraint.spec, "match.kinds"));
  return resources.filter(
    (def) =>
      def.verbs.includes("list") &&
      !["Event", "Lease"].includes(def.kind) &&
      (wanted.length === 0 ||
        wanted.some(({ apiGroups, kinds }) => isAmong(def.group, apiGroups) && isAmong(def.kind, kinds))),
  );
}

const isSchema = (value: unknown): value is Schema => isRecord(value);

/** Builds the CRD for a template's constraints. */
function constraintKind(template: Custom, kind: string) {
  const name = kind.toLowerCase();
  const validation = at(template.spec, "crd.spec.validation");
  const schema = at(validation, "openAPIV3Schema");
  const any = { type: "object", "x-kubernetes-preserve-unknown-fields": true };
  // Older templates have schemas that are too incomplete for a CRD.
  const isWhole = isSchema(schema) && validateSchema(schema, "").length === 0;
  const spec = {
    type: "object",
    properties: {
      enforcementAction: { type: "string", default: "deny" },
      match: any,
      parameters: isWhole ? schema : any,
      scopedEnforcementActions: { type: "array", items: any },
    },
  };
  const openAPIV3Schema = { type: "object", properties: { metadata: { type: "object" }, spec, status: any } };
  const column = (title: string, jsonPath: string, type: string): object => ({ name: title, jsonPath, type });
  const version = {
    served: true,
    schema: { openAPIV3Schema },
    subresources: { status: {} },
    additionalPrinterColumns: [
      column("enforcement-action", ".spec.enforcementAction", "string"),
      column("total-violations", ".status.totalViolations", "integer"),
    ],
  };
  return {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: `${name}.${GROUP}`, labels: { "gatekeeper.sh/constraint": "yes" } },
    spec: {
      group: GROUP,
      scope: "Cluster",
      names: {
        kind,
        listKind: `${kind}List`,
        plural: name,
        singular: name,
        categories: ["constraint", "constraints"],
      },
      versions: [
        { name: "v1beta1", storage: true, ...version },
        { name: "v1alpha1", storage: false, ...version },
      ],
    },
  };
}
