/** `kubectl rollout undo` (kubectl `pkg/cmd/rollout/rollout_undo.go`, `pkg/polymorphichelpers/rollback.go`). */
import { withoutHash } from "../../../../kubernetes/api/objects/pod-template";
import type { PodTemplateSpec } from "../../../../kubernetes/api/types";
import type { Task } from "../../../../machine/kernel/task";
import type { Command } from "../../cli/command";
import { DRY_RUN_FLAG, dryRunOf, type DryRun } from "../../cli/dry-run";
import { fail, Failure } from "../../cli/failure";
import { goQuote } from "../../cli/quote";
import type { Context } from "../../context";
import { sameJson } from "../../patch/differences";
import { PRINT_FLAGS } from "../../print/printers";
import { visitObjects } from "../../resource/builder";
import { refOf, type Info } from "../../resource/info";
import { LAST_APPLIED } from "../../resource/last-applied";
import { donePrinter, JSON_PATCH, requireType, sendPatch, STRATEGIC_PATCH } from "../changes";
import { completeRollout, groupKind, ROLLED_OUT, rolledOut, rolledOutKind, ROLLOUT_FLAGS } from "./common";
import { templateText } from "./history";
import { revisionsOf, type Revision } from "./revisions";

/** Deployment annotations that are not rolled back. */
const ANNOTATIONS_TO_SKIP: ReadonlySet<string> = new Set([
  LAST_APPLIED,
  "deployment.kubernetes.io/revision",
  "deployment.kubernetes.io/revision-history",
  "deployment.kubernetes.io/desired-replicas",
  "deployment.kubernetes.io/max-replicas",
  "deprecated.deployment.rollback.to",
]);

export const undo: Command = {
  name: "undo",
  summary: "Rolls back to an earlier revision",
  usage: "undo (TYPE NAME | TYPE/NAME) [flags]",
  examples: ["kubectl rollout undo deploy/web", "kubectl rollout undo ds/agent --to-revision=3"],
  flags: [
    ...PRINT_FLAGS,
    ...ROLLOUT_FLAGS,
    DRY_RUN_FLAG,
    { name: "to-revision", type: "int64", help: "Revision to roll back to; 0 means the previous one." },
  ],
  complete: completeRollout(ROLLED_OUT),
  *run(context) {
    const dryRun = dryRunOf(context);
    const printer = donePrinter(context, dryRun);
    const selection = rolledOut(context);
    let seen = 0;
    const { failure } = yield* visitObjects(context, selection, function* (info) {
      seen++;
      requireType(info);
      warnOfApplied(context, info);
      const done = yield* rollback(context, info, context.flags.int("to-revision"), dryRun);
      context.out(printer(done)(info.object ?? {}), refOf(info));
    });
    if (failure !== undefined) throw failure;
    if (seen === 0) context.err(`No resources found in ${context.namespace} namespace.\n`);
    return 0;
  },
};

/** Warns that a rollback does not update the last-applied annotation, which the next `apply` diffs against. */
function warnOfApplied(context: Context, info: Info): void {
  if (info.object?.metadata?.annotations?.[LAST_APPLIED] === undefined) return;
  context.err(
    `Warning: resource ${info.mapping.resource}/${info.name} was previously managed with 'kubectl apply'. ` +
      `Rolling back will not update the ${LAST_APPLIED} annotation, which may cause unexpected behavior on ` +
      "future 'kubectl apply' operations. Consider using 'kubectl apply' with your previous configuration " +
      "file instead.\n",
  );
}

/** Rolls back the workload and returns the operation to print. */
function* rollback(context: Context, info: Info, to: number, dryRun: DryRun): Task<string> {
  const kind = rolledOutKind(info);
  if (kind === undefined) throw fail(`no rollbacker has been implemented for ${goQuote(groupKind(info))}`);
  if (to < 0) throw notInHistory(to);
  const revisions = yield* revisionsOf(context, kind, info);
  return kind === "Deployment"
    ? yield* rollbackDeployment(context, info, revisions, to, dryRun)
    : yield* rollbackSet(context, info, revisions, to, dryRun);
}

function notInHistory(revision: number): Failure {
  return fail(`unable to find specified revision ${revision} in history`);
}

function skipped(to: number): string {
  return `skipped rollback (current template already matches revision ${to})`;
}

interface DeploymentSpec {
  readonly paused?: boolean;
  readonly template: PodTemplateSpec;
}

function* rollbackDeployment(
  context: Context,
  info: Info,
  revisions: readonly Revision[],
  to: number,
  dryRun: DryRun,
): Task<string> {
  const target = to === 0 ? revisions.at(-2) : revisions.find((r) => r.number === to);
  if (target === undefined) {
    throw to === 0 ? fail(`no rollout history found for deployment ${goQuote(info.name)}`) : notInHistory(to);
  }
  if (dryRun === "client") return templateText(target.template);
  const spec = info.object?.["spec"] as DeploymentSpec;
  if (spec.paused === true) {
    throw fail(
      "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again",
    );
  }
  const template = withoutHash(target.template);
  if (sameJson(template, withoutHash(spec.template))) return skipped(to);
  const annotations: Record<string, string> = {};
  for (const [key, value] of Object.entries(info.object?.metadata?.annotations ?? {})) {
    if (ANNOTATIONS_TO_SKIP.has(key)) annotations[key] = value;
  }
  for (const [key, value] of Object.entries(target.object.metadata?.annotations ?? {})) {
    if (!ANNOTATIONS_TO_SKIP.has(key)) annotations[key] = value;
  }
  const patch = [
    { op: "replace", path: "/spec/template", value: template },
    { op: "replace", path: "/metadata/annotations", value: annotations },
  ];
  yield* restore(context, info, patch, JSON_PATCH, to, dryRun);
  return "rolled back";
}

function* rollbackSet(
  context: Context,
  info: Info,
  revisions: readonly Revision[],
  to: number,
  dryRun: DryRun,
): Task<string> {
  if (to === 0 && revisions.length <= 1) throw fail("no last revision to roll back to");
  const target = to === 0 ? revisions.at(-2) : revisions.find((r) => r.number === to);
  if (target === undefined) throw notInHistory(to);
  if (dryRun === "client") return `will roll back to ${templateText(target.template)}`;
  const { template } = (info.object ?? {})["spec"] as DeploymentSpec;
  if (sameJson(template, target.template)) return skipped(to);
  yield* restore(context, info, target.patch, STRATEGIC_PATCH, to, dryRun);
  return "rolled back";
}

function* restore(
  context: Context,
  info: Info,
  patch: unknown,
  contentType: string,
  to: number,
  dryRun: DryRun,
): Task {
  try {
    yield* sendPatch(context, info, patch, dryRun, contentType);
  } catch (e) {
    if (!(e instanceof Failure)) throw e;
    throw fail(`failed restoring revision ${to}: ${e.message}`);
  }
}
