/** After a change of one field in a working application, the diagnosis blames that field, its other end, or none. */
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { parseAllDocuments } from "yaml";
import "../../../engine/lazy/whole";
import { links } from "../../../app/i18n/en/links";
import { causeAndCheck } from "../../../app/i18n/link-lines";
import { SECOND } from "../../../machine/kernel/time";
import { SceneBuilder } from "../../../scene/scene-builder";
import type { FieldToCheck } from "../../../shared/contracts/request-trace";
import { twoHashes } from "../../../shared/encoding/hash";
import { ClusterHarness } from "../../harness/cluster-harness";
import { KubectlStation } from "../../harness/kubectl";
import { soakUnless } from "../../harness/soak";
import { yaml } from "../../labs/submission-fixtures";
import { changesOf, verdictOf } from "./changes";

const SEED = "1";
/** CI runs one change in this many. */
const SAMPLE = 32;

const read = (name: string): object[] =>
  parseAllDocuments(readFileSync(new URL(`testdata/${name}.yaml`, import.meta.url), "utf8")).map((one) =>
    one.toJS(),
  );

/** @returns undefined if the API server rejects an object */
function diagnose(objects: readonly object[]) {
  const world = new ClusterHarness({ masters: 1, workers: 2, workload: "none", traffic: 0 });
  const stdin = yaml(...objects, ...read("client"));
  if (new KubectlStation(world).run("apply -f -", { stdin }).code !== 0) return undefined;
  const builder = new SceneBuilder(world.cluster);
  // The second look falls into a back-off.
  const problems = [70, 80].map((seconds) => {
    world.run(seconds * SECOND);
    return builder.snapshot().problems;
  });
  const client = Object.values(builder.snapshot().pods).find(({ name }) => name.startsWith("client-"));
  if (client?.node)
    world.do({ type: "trace-request", from: `default/${client.name}`, url: "http://web:80/" });
  const trace = client?.node ? world.cluster.tracer.finishCommand() : undefined;
  return {
    isHealthy: problems[1]!.length === 0 && trace?.ok === true,
    blamed: [
      ...problems.flat().map((problem) => ({ check: problem.check, text: causeAndCheck(problem, links) })),
      { check: trace?.check, text: "the trace" },
    ],
  };
}

describe.each(["tiers", "wordpress", "site"])("%s", (name) => {
  const objects = read(name);
  const all = [...objects, ...read("client")];
  it("works unchanged", () => expect(diagnose(objects)).toMatchObject({ isHealthy: true }));

  for (const change of changesOf(objects)) {
    const { kind, name: own, field, value } = change.leaf;
    const title = `${kind} ${own} ${field}: ${JSON.stringify(value)} to ${JSON.stringify(change.to)}`;
    it(`blames no innocent field for ${title}`, soakUnless(twoHashes(SEED + title)[0] % SAMPLE === 0), () => {
      const { blamed = [] } = diagnose(change.objects) ?? {};
      // The advice may name the lost value, such as the path that needs a volume again.
      const advised = blamed.filter(({ text }) => text.split(/[\s=]|\.(?: |$)/).includes(String(value)));
      const isFair = (check: FieldToCheck) =>
        verdictOf({ ...change, objects: all }, check) !== "wrong" ||
        (typeof value === "string" && advised.some((one) => one.check?.field === check.field));
      const wrong = blamed
        .filter(({ check, text }) => /\bNaN\b|undefined/.test(text) || (check && !isFair(check)))
        .map(({ check, text }) => `${check?.name} ${check?.field}: ${text}`);
      expect(wrong, [...new Set(wrong)].join(" ")).toEqual([]);
    });
  }
});

it("tells the changed field and its other end from an innocent one", () => {
  const change = changesOf(read("site")).find(
    ({ leaf }) => leaf.field.endsWith("ports[0].name") && leaf.kind === "Deployment",
  )!;
  const found = diagnose(change.objects)!.blamed.flatMap(({ check }) =>
    check ? verdictOf(change, check) : [],
  );
  expect(found).toContain("other end");
  const blame = (field: string) =>
    verdictOf(change, {
      kind: "Deployment",
      namespace: "default",
      name: "web",
      field: `spec.template.spec.containers[0].${field}`,
    });
  expect(["ports", "image"].map(blame)).toEqual(["changed field", "wrong"]);
});
