/** `kubectl label` (kubectl `pkg/cmd/label/label.go`). */
import { isLabelValue } from "../../../kubernetes/api/validation/names";
import type { Task } from "../../../machine/kernel/task";
import type { Command } from "../cli/command";
import { dryRunOf } from "../cli/dry-run";
import { aggregate, fail } from "../cli/failure";
import { goQuote } from "../cli/quote";
import { completeObjects } from "../complete/objects";
import type { Context } from "../context";
import type { AnyObject, Info } from "../resource/info";
import { markFlags, markObjects, NO_RESOURCE, withMarks, type Marks } from "./marks";
import { splitArguments } from "./pairs";

type Labels = Readonly<Record<string, string>>;

const NOT_LABELED = "not labeled";

export const label: Command = {
  name: "label",
  records: true,
  group: "settings",
  summary: "Sets and removes labels",
  usage:
    "label [--overwrite] (-f FILENAME | TYPE NAME) KEY_1=VAL_1 ... KEY_N=VAL_N [--resource-version=version]",
  examples: ["kubectl label pod web-1 tier=front", "kubectl label nodes --all disk-"],
  flags: markFlags("label", "kubectl-label"),
  complete: completeObjects,
  *run(context) {
    const { resources, pairs } = splitArguments(context.args, "label");
    const marks = parseLabels(pairs);
    return yield* markObjects(context, resources, marks, {
      plural: "labels",
      onlyFiles: "can only use local files by -f pod.yaml or --filename=pod.json when --local=true is set",
      nothing: "at least one label update is required",
      noFiles: "one or more files must be specified as -f pod.yaml or --filename=pod.json",
      noResource: NO_RESOURCE,
      change: changeLabels,
      done: doneWith,
      nothingDone: NOT_LABELED,
    });
  },
};

/** @throws Failure if a label is invalid */
function parseLabels(pairs: readonly string[]): Marks {
  const set = new Map<string, string>();
  const remove: string[] = [];
  for (const pair of pairs) {
    if (pair.includes("=")) {
      const [key = "", value = "", ...more] = pair.split("=");
      if (more.length > 0) throw fail(`invalid label spec: ${pair}`);
      const errors = isLabelValue(value);
      if (errors.length > 0) throw fail(`invalid label value: ${goQuote(pair)}: ${errors.join(";")}`);
      set.set(key, value);
    } else remove.push(pair.slice(0, -1));
  }
  if (remove.some((key) => set.has(key))) {
    throw fail("can not both modify and remove a label in the same command");
  }
  return { set, remove };
}

/** @throws Failure if a label already has a different value and `--overwrite` is not set */
function* changeLabels(context: Context, info: Info, marks: Marks): Task<AnyObject> {
  const before = info.object?.metadata?.labels ?? {};
  const { flags } = context;
  const usesServer = !flags.bool("local") && !flags.bool("list") && dryRunOf(context) !== "client";
  if (usesServer) {
    for (const key of marks.remove) {
      if (before[key] === undefined) context.out(`label ${goQuote(key)} not found.\n`);
    }
  }
  if (!flags.bool("overwrite")) {
    const taken = [...marks.set]
      .filter(([key, value]) => before[key] !== undefined && before[key] !== value)
      .map(([key]) => fail(`'${key}' already has a value (${before[key]}), and --overwrite is false`));
    const failure = aggregate(taken);
    if (failure !== undefined) throw failure;
  }
  return withMarks(info.object ?? {}, "labels", marks, flags.string("resource-version"));
}

/** Returns the operation to print for the label change. */
function doneWith(before: AnyObject, after: AnyObject): string {
  const [old, now] = [before, after].map(({ metadata }) => metadata?.labels ?? {}) as [Labels, Labels];
  const isAdded = Object.keys(now).some((key) => now[key] !== old[key]);
  const isRemoved = Object.keys(old).some((key) => now[key] === undefined);
  if (isAdded) return isRemoved ? "modified" : "labeled";
  return isRemoved ? "unlabeled" : NOT_LABELED;
}
