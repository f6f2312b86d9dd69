/** PolicyReports with the policy results for each object. */
import type { Review } from "../kit/admission-review";
import { EPOCH_SECONDS, type ApiObject, type ResourceDefinition } from "../kit/api";
import type { Informer, RestClient } from "../kit/client";
import { definitionOf, follow } from "../kit/custom-kinds";
import { SECOND, type Task } from "../kit/kernel";
import { definedAs, reviewOf } from "../kit/policy-engine";
import type { Finding } from "./rules";

const GROUP = "wgpolicyk8s.io/v1alpha2";
const REPORTS = definitionOf(GROUP, "PolicyReport", "policyreports", true);
const CLUSTER_REPORTS = definitionOf(GROUP, "ClusterPolicyReport", "clusterpolicyreports");
const RESULTS = ["pass", "fail", "warn", "error", "skip"] as const;
/** Namespaces that Kyverno ignores. */
const SYSTEM = new Set(["kube-system", "kube-public", "kube-node-lease", "kyverno"]);

export class Reports {
  readonly #client: RestClient;
  readonly #followed = new Map<string, Informer<ApiObject>>();
  readonly #written = new Map<string, string>();

  constructor(client: RestClient) {
    this.#client = client;
  }

  *write(kinds: readonly string[], judge: (review: Review) => readonly Finding[]): Task {
    for (const kind of new Set(kinds)) {
      const def = definedAs(undefined, kind);
      if (def !== undefined && !this.#followed.has(kind)) this.#followed.set(kind, follow(this.#client, def));
    }
    const seen = new Set<string>();
    for (const informer of this.#followed.values())
      for (const object of informer.list()) {
        const review = reviewOf(informer.def, object);
        if (SYSTEM.has(review.namespace)) continue;
        const findings = judge(review);
        if (findings.length === 0) continue;
        seen.add(review.uid);
        yield* this.#report(informer.def, review, findings);
      }
    for (const [uid, text] of this.#written) {
      if (seen.has(uid)) continue;
      this.#written.delete(uid);
      const [namespace = ""] = text.split("\n");
      const def = namespace === "" ? CLUSTER_REPORTS : REPORTS;
      yield* this.#client.delete(def, namespace || undefined, uid, { quiet: true });
    }
  }

  *#report(def: ResourceDefinition, { uid, namespace, name }: Review, findings: readonly Finding[]): Task {
    const text = `${namespace}\n${JSON.stringify(findings)}`;
    if (this.#written.get(uid) === text) return;
    const { apiVersion, kind } = def;
    const seconds = EPOCH_SECONDS + Math.floor(this.#client.process.wallTime / SECOND);
    const report = namespace === "" ? CLUSTER_REPORTS : REPORTS;
    const scope = { apiVersion, kind, name, uid, ...(namespace === "" ? {} : { namespace }) };
    const body = {
      apiVersion: GROUP,
      kind: report.kind,
      metadata: {
        name: uid,
        labels: { "app.kubernetes.io/managed-by": "kyverno" },
        ownerReferences: [{ apiVersion, kind, name, uid }],
      },
      scope,
      results: findings.map(({ policy, rule, result, message }) => ({
        policy,
        ...(rule === "" ? {} : { rule }),
        result,
        message,
        scored: true,
        source: "kyverno",
        timestamp: { nanos: 0, seconds },
      })),
      summary: Object.fromEntries(
        RESULTS.map((result) => [result, findings.filter((one) => one.result === result).length]),
      ),
    };
    const options = { type: "apply", manager: "kyverno", body, quiet: true } as const;
    if ((yield* this.#client.patch(report, namespace || undefined, uid, options)).ok)
      this.#written.set(uid, text);
  }
}
