/** Kyverno: the admission controller validates and mutates writes; other controllers generate objects and reports. */
import type { Change, AdmissionDecision, Review } from "../kit/admission-review";
import {
  clusterRoles,
  deepEqual,
  mutatingWebhookConfigurations,
  namespaces,
  resources,
  validatingWebhookConfigurations,
  type ApiObject,
  type Namespace,
  type ResourceDefinition,
} from "../kit/api";
import { isNotFound, type Informer, type RestClient } from "../kit/client";
import { definitionOf, follow } from "../kit/custom-kinds";
import { SECOND, type Task } from "../kit/kernel";
import { condition, type Custom } from "../kit/operands";
import { definedAs, type PolicyEngine } from "../kit/policy-engine";
import type { Call } from "../kit/runtime";
import { at, compareText, own, recordsIn, textIn, textsIn } from "../kit/shared";
import { generateFor } from "./generate";
import { CONTROLLERS, kindsIn } from "./match";
import { Reports } from "./reports";
import { findingsOf, mutated, type Finding } from "./rules";
import { celFindings, celMutated } from "./validating";

const CLUSTER_POLICIES = definitionOf("kyverno.io/v1", "ClusterPolicy", "clusterpolicies");
const POLICIES = definitionOf("kyverno.io/v1", "Policy", "policies", true);
const VALIDATING = definitionOf("policies.kyverno.io/v1alpha1", "ValidatingPolicy", "validatingpolicies");

const MUTATING = definitionOf("policies.kyverno.io/v1alpha1", "MutatingPolicy", "mutatingpolicies");

const INTERVAL = SECOND;

type Hook = readonly [configuration: string, name: string, path: string, kinds: readonly string[]];

export class Kyverno implements PolicyEngine {
  readonly #client: RestClient;
  readonly #call: Call;
  readonly #rules: readonly Informer<Custom>[];
  readonly #validating: Informer<Custom>;
  readonly #mutating: Informer<Custom>;
  readonly #namespaces: Informer<Namespace>;
  readonly #written = new Map<string, unknown>();
  /** Informers for the objects that expressions use as `params`, by kind. */
  readonly #params = new Map<string, Informer<ApiObject>>();

  constructor(client: RestClient, call: Call) {
    this.#client = client;
    this.#call = call;
    this.#rules = [CLUSTER_POLICIES, POLICIES].map((def) => follow(client, def));
    this.#validating = follow(client, VALIDATING);
    this.#mutating = follow(client, MUTATING);
    this.#namespaces = follow(client, namespaces);
  }

  get #policies(): readonly Custom[] {
    return this.#rules.flatMap((informer) => informer.list());
  }

  *run(): Task {
    const { image } = this.#call.context.container;
    const reports = new Reports(this.#client);
    for (;;) {
      yield INTERVAL;
      if (image.includes("background-controller"))
        for (const policy of this.#policies) yield* generateFor(this.#client, policy, this.#namespaces);
      else if (image.includes("reports-controller")) {
        const kinds = [...this.#policies, ...this.#validating.list()].flatMap(kindsOf);
        yield* reports.write(kinds, (review) => this.#findings(review));
      } else yield* this.#admit();
    }
  }

  readonly #paramOf = (paramKind: unknown, reference: unknown, namespace: string): unknown => {
    const [apiVersion, kind] = [textIn(paramKind, "apiVersion"), textIn(paramKind, "kind")];
    const name = textIn(reference, "name");
    const home = textIn(reference, "namespace") || namespace;
    const known = this.#params.get(`${apiVersion}/${kind}`);
    return known?.get(`${home}/${name}`) ?? known?.get(name);
  };

  #followParams(): void {
    for (const rule of this.#policies.flatMap(({ spec }) => recordsIn(at(spec, "rules")))) {
      const wanted = at(rule, "validate.cel.paramKind");
      const [apiVersion, kind] = [textIn(wanted, "apiVersion"), textIn(wanted, "kind")];
      const key = `${apiVersion}/${kind}`;
      if (kind === "" || this.#params.has(key)) continue;
      const def = definedAs(undefined, kind) ?? definitionOf(apiVersion, kind, pluralOf(kind));
      this.#params.set(key, follow(this.#client, def));
    }
  }

  /** Registers webhooks for the kinds that policies match, and marks each policy ready. */
  *#admit(): Task {
    this.#followParams();
    const speak = (part: string): readonly string[] =>
      this.#policies
        .filter(({ spec }) => recordsIn(at(spec, "rules")).some((rule) => rule[part] !== undefined))
        .flatMap(kindsOf);
    const celKinds = this.#validating.list().flatMap(kindsOf);
    const hooks: readonly Hook[] = [
      [
        "kyverno-resource-validating-webhook-cfg",
        "validate.kyverno.svc-fail",
        "/validate/fail",
        speak("validate"),
      ],
      ["kyverno-resource-validating-webhook-cfg", "vpol.validate.kyverno.svc-fail", "/vpol/fail", celKinds],
      ["kyverno-resource-mutating-webhook-cfg", "mutate.kyverno.svc-fail", "/mutate/fail", speak("mutate")],
      [
        "kyverno-resource-mutating-webhook-cfg",
        "mpol.validate.kyverno.svc-fail",
        "/mpol/fail",
        this.#mutating.list().flatMap(kindsOf),
      ],
    ];
    for (const def of [validatingWebhookConfigurations, mutatingWebhookConfigurations]) {
      const kind = def === mutatingWebhookConfigurations ? "mutating" : "validating";
      const mine = hooks.filter(([name]) => name.includes(`-${kind}-`));
      yield* this.#register(
        def,
        mine[0]?.[0] ?? "",
        mine.filter(([, , , kinds]) => kinds.length > 0),
      );
    }
    for (const informer of [...this.#rules, this.#validating, this.#mutating])
      for (const { metadata, spec } of informer.list()) {
        const { namespace, name, uid, generation } = metadata;
        if (this.#written.get(uid) === generation) continue;
        const count = (part: string): number =>
          recordsIn(at(spec, "rules")).filter((rule) => rule[part] !== undefined).length;
        const ready = { ...condition("Ready", true), reason: "Succeeded", message: "Ready" };
        const rulecount = {
          validate: count("validate"),
          mutate: count("mutate"),
          generate: count("generate"),
          verifyimages: count("verifyImages"),
        };
        const status =
          informer.def.group === VALIDATING.group
            ? { conditionStatus: { ready: true } }
            : { conditions: [ready], rulecount };
        const patch = { type: "merge", body: { status }, subresource: "status" } as const;
        const written = yield* this.#client.patch(informer.def, namespace, name, patch);
        if (written.ok || isNotFound(written.error)) this.#written.set(uid, generation);
      }
  }

  *#register(def: ResourceDefinition, name: string, hooks: readonly Hook[]): Task {
    if (deepEqual(this.#written.get(name), hooks)) return;
    const home = this.#call.context.sandbox.namespace;
    // The ClusterRole owns the webhook configurations, so they are garbage collected with it.
    const role = yield* this.#client.get(clusterRoles, undefined, "kyverno:admission-controller", {
      quiet: true,
    });
    const { apiVersion, kind } = clusterRoles;
    const owners = role.ok
      ? [{ apiVersion, kind, name: role.value.metadata.name, uid: role.value.metadata.uid }]
      : [];
    const webhooks = hooks.map(([, hook, path, kinds]) => ({
      name: hook,
      admissionReviewVersions: ["v1"],
      clientConfig: { service: { name: "kyverno-svc", namespace: home, path, port: 443 } },
      failurePolicy: "Fail",
      matchPolicy: "Equivalent",
      namespaceSelector: {
        matchExpressions: [
          { key: "kubernetes.io/metadata.name", operator: "NotIn", values: ["kube-system", home] },
        ],
      },
      rules: rulesFor(kinds),
      sideEffects: "NoneOnDryRun",
      timeoutSeconds: 10,
    }));
    const object = {
      apiVersion: def.apiVersion,
      kind: def.kind,
      metadata: { name, ownerReferences: owners },
      webhooks,
    };
    const patch = { type: "apply", manager: "kyverno", body: object } as const;
    const written = yield* this.#client.patch(def, undefined, name, patch);
    if (written.ok) this.#written.set(name, hooks);
    else this.#call.err(`failed to update ${name}: ${written.error.message}\n`);
  }

  #findings(review: Review): readonly Finding[] {
    const namespace = this.#namespaces.get(review.namespace);
    return [
      ...this.#policies.flatMap((policy) => findingsOf(policy, review, namespace, this.#paramOf)),
      ...this.#validating.list().flatMap((policy) => celFindings(policy, review, namespace)),
    ];
  }

  judge(path: string, review: Review): AdmissionDecision {
    const namespace = this.#namespaces.get(review.namespace);
    if (path.startsWith("/mutate")) {
      const object = this.#policies.reduce<ApiObject | null>(
        (before, policy) => mutated(policy, { ...review, object: before }, namespace),
        review.object,
      );
      return { changes: changesTo(review.object, object) };
    }
    if (path.startsWith("/mpol")) {
      const object = this.#mutating
        .list()
        .reduce<ApiObject | null>(
          (before, policy) => celMutated(policy, { ...review, object: before }, namespace),
          review.object,
        );
      return { changes: changesTo(review.object, object) };
    }
    if (path.startsWith("/vpol")) {
      const found = this.#validating.list().flatMap((policy) => celFindings(policy, review, namespace));
      const bad = found.filter(({ result, enforced }) => result === "fail" && enforced);
      const message = bad.map((one) => `Policy ${one.policy} failed: ${one.message}`).join("; ");
      return message === "" ? {} : { refused: { message, code: 400 } };
    }
    const found = this.#policies.flatMap((policy) => findingsOf(policy, review, namespace, this.#paramOf));
    const bad = found.filter(({ result }) => result === "fail" || result === "error");
    return bad.some(({ enforced }) => enforced)
      ? { refused: { message: blocked(review, bad), code: 400 } }
      : {};
  }
}

/** The kinds that a policy matches. Matching pods also matches their controllers. */
function kindsOf({ spec }: Custom): readonly string[] {
  const rules = recordsIn(at(spec, "rules"));
  const named = rules
    .flatMap(kindsIn)
    .map((kind) => kind.split("/").find((part) => /^[A-Z]/.test(part)) ?? kind);
  const plurals = new Set(
    recordsIn(at(spec, "matchConstraints.resourceRules")).flatMap((one) => textsIn(one["resources"])),
  );
  const kinds = [...named, ...resources.filter((def) => plurals.has(def.resource)).map((def) => def.kind)];
  return kinds.includes("Pod") ? [...kinds, ...CONTROLLERS] : kinds;
}

function rulesFor(kinds: readonly string[]): readonly object[] {
  const known = kinds.includes("*")
    ? []
    : resources.filter((def) => kinds.includes(def.kind) && !def.virtual);
  const operations = ["CREATE", "UPDATE", "DELETE"];
  const strangers = kinds.filter((kind) => !resources.some((def) => def.kind === kind));
  const groups = [...new Set(known.map(({ group }) => group))].sort(compareText);
  return [
    ...groups.map((group) => ({
      operations,
      apiGroups: [group],
      apiVersions: ["*"],
      resources: [...new Set(known.filter((def) => def.group === group).map(({ resource }) => resource))],
    })),
    ...(strangers.length === 0
      ? []
      : [{ operations, apiGroups: ["*"], apiVersions: ["*"], resources: strangers.map(pluralOf) }]),
  ];
}

const pluralOf = (kind: string): string =>
  kind === "*" ? "*" : `${kind.toLowerCase().replace(/y$/, "ie")}s`;

/** Builds a JSON Patch for the top-level fields that changed. */
function changesTo(old: ApiObject | null, next: ApiObject | null): readonly Change[] {
  if (old === null || next === null) return [];
  const [before, after] = [old, next].map((object) => Object.fromEntries(Object.entries(object)));
  return Object.entries(after ?? {}).flatMap(([key, value]) =>
    deepEqual(own(before, key), value) ? [] : [{ op: "add" as const, path: `/${key}`, value }],
  );
}

/** Quotes a string if YAML requires it. */
const quoted = (text: string): string =>
  /: |^[\s'"!&*[{|>@`%#-]| #|:$/.test(text) ? `'${text.replaceAll("'", "''")}'` : text;

function blocked({ kind, namespace, name, object }: Review, findings: readonly Finding[]): string {
  const policies = [...new Set(findings.map(({ policy }) => policy))].sort(compareText);
  const lines = policies.flatMap((policy) => [
    `${policy}:`,
    ...findings.filter((one) => one.policy === policy).map((one) => `  ${one.rule}: ${quoted(one.message)}`),
  ]);
  const what = `${kind.kind}/${namespace}/${name || (object?.metadata.name ?? "")}`;
  return `\n\nresource ${what} was blocked due to the following policies \n\n${lines.join("\n")}\n`;
}
