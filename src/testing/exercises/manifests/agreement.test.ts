/** The editor's verdict must be that of `kubectl apply --dry-run=server`. */
import { describe, expect, it, vi } from "vitest";
import { validationText } from "../../../app/i18n/validation-faults";
import { refusalOf } from "../../../kubernetes/api/requests/refusal";
import type { Status } from "../../../kubernetes/api/types";
import { Rng } from "../../../machine/kernel/rng";
import { SECOND } from "../../../machine/kernel/time";
import { checkManifests } from "../../../scene/manifests/check";
import type { ManifestReport } from "../../../shared/contracts/manifests";
import { Context } from "../../../tools/kubectl/context";
import { ClusterHarness } from "../../harness/cluster-harness";
import { KubectlStation } from "../../harness/kubectl";
import { soakUnless } from "../../harness/soak";
import { allManifests, isDefinition, type Manifest } from "./corpus";
import { mutated } from "./mutations";

/** These are stored for a while, so that their mutations are updates. Others would change the later verdicts. */
const STORED =
  /^(?:pods|services|configmaps|secrets|persistent\w+ms)$|\.(?:apps|batch|autoscaling|policy|example\.com)$|^ingresses/;
/** Later manifests need these. */
const KEPT = new Set(["namespaces", "customresourcedefinitions.apiextensions.k8s.io"]);
/** The fields that the allocator of a Service's addresses and ports rejects. */
const ALLOCATED = /^spec\.(?:clusterIPs|ipFamilies\[\d]|ipFamilyPolicy|ports\[\d+]\.nodePort)$/;
const MUTATIONS = 3;
const PARTS = 3;

/** The rejections that `scene/manifests/validation/README.md` lists. */
function needsCluster(status: Status): boolean {
  const { code, reason, details } = status;
  if (code === 404) return refusalOf(status)?.type === "missing" && details?.kind === "namespaces";
  if (code === 403) return reason === "Forbidden";
  if (code === 409) return reason === "Conflict";
  const causes = details?.causes ?? [];
  return (
    reason === "Invalid" &&
    details?.kind === "Service" &&
    causes.every(({ field = "" }) => ALLOCATED.test(field))
  );
}

class Comparison {
  readonly disagreements: string[] = [];
  readonly counts = { accepted: 0, rejected: 0, excused: 0 };
  readonly #world = new ClusterHarness({ masters: 1, workers: 1, workload: "none" });
  readonly #station = new KubectlStation(this.#world);
  #refusals: Status[] = [];

  constructor() {
    // kubectl reports no dry run to its observer.
    vi.spyOn(Context.prototype, "applyObserver", "get").mockReturnValue({
      onResponse: (_, { method }, { status, body }) => {
        // The body of an error is a Status.
        if (method !== "GET" && status >= 400) this.#refusals.push(body as Status);
      },
      onUnsent: () => undefined,
      onApplied: () => undefined,
    });
    this.#station.run("cordon worker-1");
  }

  /** Compares a manifest and its mutations, first as new objects, and then as updates. */
  run({ origin, text }: Manifest, mutations: number): void {
    const rng = new Rng(1, text);
    const { isAccepted, report } = this.#compare(origin, text);
    for (let i = 0; i < mutations; i++) this.#compare(origin, mutated(text, rng));
    const resource = report.objects[0]?.resource ?? "";
    if (!isAccepted || (!KEPT.has(resource) && !STORED.test(resource))) return;
    const isNew = this.#kubectl("create --save-config", text) === 0;
    this.#world.run(SECOND);
    this.#compare(origin, text);
    for (let i = 0; i < mutations; i++) this.#compare(origin, mutated(text, rng));
    if (isNew && !KEPT.has(resource)) this.#kubectl("delete --wait=false", text);
    this.#world.run(SECOND);
  }

  define(definitions: readonly Manifest[]): void {
    for (const { text } of definitions) this.#kubectl("create", text);
    this.#world.run(2 * SECOND);
  }

  #kubectl(command: string, stdin: string): number | undefined {
    return this.#station.run(`${command} -f -`, { stdin }).code;
  }

  #compare(origin: string, text: string): { isAccepted: boolean; report: ManifestReport } {
    const report = checkManifests(this.#world.cluster, [{ name: "a.yaml", text }]);
    const errors = report.problems.filter(({ severity }) => severity === "error");
    // kubectl does not apply the input of another tool, nor a text without objects.
    if (report.toolInputs.length > 0 || (errors.length === 0 && report.objects.length === 0))
      return { isAccepted: false, report };
    this.#refusals = [];
    const { code, err } = this.#station.run("apply --dry-run=server -f -", { stdin: text });
    const isAccepted = code === 0;
    const isExcused = errors.length === 0 && this.#refusals.length > 0 && this.#refusals.every(needsCluster);
    this.counts[isAccepted ? "accepted" : isExcused ? "excused" : "rejected"]++;
    if (isAccepted !== (errors.length === 0) && !isExcused) {
      const said = errors.map(
        ({ line, fault }) => `${line}: ${fault.stage === "syntax" ? fault.type : validationText(fault)}`,
      );
      this.disagreements.push(`${origin}\n${text}\nkubectl: ${err.slice(-400)}\neditor: ${said.join("\n")}`);
    }
    return { isAccepted, report };
  }
}

function disagreementsOn(
  manifests: readonly Manifest[],
  definitions: readonly Manifest[],
): readonly string[] {
  const comparison = new Comparison();
  for (const manifest of manifests.filter(isDefinition)) comparison.run(manifest, MUTATIONS);
  comparison.define(definitions);
  for (const manifest of manifests) if (!isDefinition(manifest)) comparison.run(manifest, MUTATIONS);
  const { disagreements, counts } = comparison;
  expect(Math.min(counts.accepted, counts.rejected)).toBeGreaterThan(manifests.length / 2);
  expect(counts.excused).toBeLessThan(counts.accepted / 4);
  return disagreements;
}

describe("the editor's verdict on the manifests of exercises, lessons and lectures", () => {
  const sample = { title: "a sample", step: 70, offset: 0 };
  const parts = Array.from({ length: PARTS }, (_, offset) => ({
    title: `part ${offset}`,
    step: PARTS,
    offset,
  }));

  for (const part of [sample, ...parts])
    it(`agrees with a dry run on ${part.title} and its mutations`, soakUnless(part === sample), () => {
      const manifests = allManifests();
      expect(manifests.length).toBeGreaterThan(1000);
      const chosen = manifests.filter((_, i) => i % part.step === part.offset);
      expect(disagreementsOn(chosen, part === sample ? [] : manifests.filter(isDefinition))).toEqual([]);
    });
});
