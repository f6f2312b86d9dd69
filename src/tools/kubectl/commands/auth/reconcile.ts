/**
 * `kubectl auth reconcile` (kubectl `pkg/cmd/auth/reconcile.go`): makes roles and bindings grant at least what the
 * files define.
 */
import { isRecord, recordsIn, textIn, textsIn } from "../../../../shared/data/record";
import { breakDown, uncovered } from "../../../../shared/kubernetes/policy-rules";
import type { PolicyRule } from "../../../../kubernetes/api/types";
import type { Task } from "../../../../machine/kernel/task";
import type { Command } from "../../cli/command";
import { DRY_RUN_FLAG, dryRunOf, operation, writeQuery } from "../../cli/dry-run";
import { bare, fail, Failure } from "../../cli/failure";
import type { Context } from "../../context";
import { sameJson } from "../../patch/differences";
import { objectPrinter, PRINT_FLAGS, printRequest } from "../../print/printers";
import { visitObjects } from "../../resource/builder";
import { fileFlags, fileOptions, hasFiles, mappingOf } from "../../resource/files";
import {
  createObject,
  getObject,
  NAMELESS,
  pathOf,
  refOf,
  type AnyObject,
  type Info,
} from "../../resource/info";

const GROUP = "rbac.authorization.k8s.io";

export const reconcile: Command = {
  name: "reconcile",
  summary: "Reconciles RBAC roles and bindings with manifests",
  usage: "reconcile -f FILENAME",
  examples: ["kubectl auth reconcile -f my-rbac-rules.yaml"],
  flags: [
    DRY_RUN_FLAG,
    ...fileFlags("the objects to reconcile"),
    ...PRINT_FLAGS,
    { name: "remove-extra-permissions", type: "bool", help: "Remove rules that are not in the manifests." },
    { name: "remove-extra-subjects", type: "bool", help: "Remove subjects that are not in the manifests." },
  ],
  run,
};

/** The reconciled object, the operation needed, and the lines to print. */
interface ReconcileResult {
  readonly object: AnyObject;
  readonly what: "create" | "update" | "recreate" | undefined;
  readonly notes: readonly string[];
}

function* run(context: Context): Task<number> {
  const dryRun = dryRunOf(context);
  if (dryRun === "server") throw fail("--dry-run=server for command reconcile is not supported yet");
  const files = { ...fileOptions(context.flags, context.config.isNamespaceExplicit), local: true };
  if (!hasFiles(files)) throw bare("error: must specify one of -f and -k\n");
  const selection = { files, namespace: context.namespace, continueOnError: true };
  const { failure } = yield* visitObjects(context, selection, function* (read) {
    if (read.mapping.group !== GROUP) return;
    const wanted = read.object ?? {};
    const mapping = yield* mappingOf(
      context,
      wanted.apiVersion ?? "",
      read.mapping.kind,
      wanted,
      read.source,
    );
    const info = { ...read, mapping };
    const there = mapping.namespaced && info.namespace === "" ? undefined : yield* known(context, info);
    const outcome = there === undefined ? created(wanted) : merged(context, wanted, there);
    const object = dryRun === "client" ? outcome.object : yield* written(context, info, outcome);
    const request = printRequest(context, operation("reconciled", dryRun));
    context.out(objectPrinter(context, request)(object), refOf(info));
    if (outcome.what !== undefined) context.err(`\treconciliation required ${outcome.what}\n`);
    for (const note of outcome.notes) context.err(note);
  });
  if (failure !== undefined) throw failure;
  return 0;
}

function* known(context: Context, info: Info): Task<AnyObject | undefined> {
  try {
    return yield* getObject(context.rest, info);
  } catch (e) {
    if (e instanceof Failure) return undefined;
    throw e;
  }
}

function* written(context: Context, info: Info, { object, what }: ReconcileResult): Task<AnyObject> {
  const query = writeQuery(context, dryRunOf(context));
  const path = pathOf(info.mapping, info.namespace, info.name);
  if (what === undefined) return object;
  if (what === "update") return yield* context.rest.call<AnyObject>("PUT", path, { query, body: object });
  if (info.mapping.namespaced) yield* ensureNamespace(context, info.namespace);
  // A binding's roleRef is immutable.
  if (what === "recreate") yield* context.rest.call("DELETE", path, { query });
  return yield* createObject(context.rest, info, object, query);
}

/**
 * Creates the namespace if it is missing. Fails if the manifest has no namespace, because neither `-n` nor the context
 * provides a default here.
 */
function* ensureNamespace({ rest }: Context, name: string): Task {
  if (name === "") throw fail(NAMELESS);
  const found = yield* rest.attempt("GET", `/api/v1/namespaces/${name}`);
  if (!(found instanceof Failure) || found.status?.code !== 404) return;
  yield* rest.call("POST", "/api/v1/namespaces", {
    body: { apiVersion: "v1", kind: "Namespace", metadata: { name } },
  });
}

const created = (object: AnyObject): ReconcileResult => ({
  object,
  what: "create",
  notes: [
    ...listed("missing rules added", rulesOf(object).flatMap(breakDown).map(ruleText)),
    ...listed("missing subjects added", recordsIn(object["subjects"]).map(subjectText)),
  ],
});

function merged({ flags }: Context, wanted: AnyObject, there: AnyObject): ReconcileResult {
  if (isRecord(wanted["roleRef"]) && !sameJson(wanted["roleRef"], there["roleRef"]))
    return { ...created(wanted), what: "recreate" };
  const [own, rules] = [rulesOf(there), rulesOf(wanted)];
  const [missing, extra] = [uncovered(rules, own), uncovered(own, rules)];
  const subjects = [recordsIn(there["subjects"]), recordsIn(wanted["subjects"])] as const;
  const without = (of: Subjects, by: Subjects): Subjects =>
    of.filter((one) => !by.some((other) => sameJson(named(one), named(other))));
  const [absent, more] = [without(subjects[1], subjects[0]), without(subjects[0], subjects[1])];
  const removes = {
    rules: flags.bool("remove-extra-permissions") && extra.length > 0,
    subjects: flags.bool("remove-extra-subjects") && more.length > 0,
  };
  const isSame = missing.length + absent.length === 0 && !removes.rules && !removes.subjects;
  const object = {
    ...there,
    ...(there["rules"] !== undefined && { rules: removes.rules ? rules : [...own, ...missing] }),
    ...(there["roleRef"] !== undefined && {
      subjects: removes.subjects ? subjects[1] : [...subjects[0], ...absent],
    }),
  };
  return {
    object: isSame ? there : object,
    what: isSame ? undefined : "update",
    notes: isSame
      ? []
      : [
          ...listed("missing rules added", missing.map(ruleText)),
          ...(removes.rules ? listed("extra rules removed", extra.map(ruleText)) : []),
          ...listed("missing subjects added", absent.map(subjectText)),
          ...(removes.subjects ? listed("extra subjects removed", more.map(subjectText)) : []),
        ],
  };
}

type Subjects = readonly Readonly<Record<string, unknown>>[];

const named = (subject: unknown) => ["kind", "namespace", "name"].map((key) => textIn(subject, key));

const rulesOf = (object: AnyObject): readonly PolicyRule[] =>
  recordsIn(object["rules"]).map((rule) => ({ ...rule, verbs: [...textsIn(rule["verbs"])] }));

const listed = (title: string, lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? [] : [`\t${title}:\n`, ...lines.map((line) => `\t\t${line}\n`)];

/** Formats a rule like Go's `%+v`. */
const ruleText = ({
  verbs,
  apiGroups = [],
  resources = [],
  resourceNames = [],
  nonResourceURLs = [],
}: PolicyRule) =>
  `{Verbs:[${verbs.join(" ")}] APIGroups:[${apiGroups.join(" ")}] Resources:[${resources.join(" ")}] ` +
  `ResourceNames:[${resourceNames.join(" ")}] NonResourceURLs:[${nonResourceURLs.join(" ")}]}`;

const subjectText = (subject: unknown): string =>
  `{Kind:${textIn(subject, "kind")} APIGroup:${textIn(subject, "apiGroup")} Name:${textIn(subject, "name")} ` +
  `Namespace:${textIn(subject, "namespace")}}`;
