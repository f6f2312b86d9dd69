/** `kubectl create` (kubectl `pkg/cmd/create/create.go`). */
import { MaxDepthError, TOO_DEEP } from "../../../../shared/data/max-depth";
import { parseJson } from "../../../../shared/data/read-json";
import type { Task } from "../../../../machine/kernel/task";
import type { Command } from "../../cli/command";
import { dryRunOf, operation, writeQuery } from "../../cli/dry-run";
import { bare, fail } from "../../cli/failure";
import type { Context } from "../../context";
import { objectPrinter, printRequest } from "../../print/printers";
import { visitObjects } from "../../resource/builder";
import { fileFlags, fileOptions, hasFiles } from "../../resource/files";
import { createObject, refOf, type AnyObject } from "../../resource/info";
import { withLastApplied } from "../../resource/last-applied";
import { withSourceInError } from "../../resource/source-error";
import { editObjects } from "../edit/editor";
import { createEdited } from "../edit/patching";
import { createConfigMap, createSecret } from "./data";
import { createBudget, createNamespace, createPriorityClass, createQuota } from "./limits";
import { CREATE_FLAGS } from "./maker";
import { createIngress, createService } from "./network";
import {
  createClusterRole,
  createClusterRoleBinding,
  createRole,
  createRoleBinding,
  createServiceAccount,
  createToken,
} from "./rights";
import { createCronJob, createDeployment, createJob } from "./workloads";

export const create: Command = {
  name: "create",
  records: true,
  group: "beginner",
  summary: "Creates objects from manifests or command-line arguments",
  usage: "create -f FILENAME",
  examples: ["kubectl create -f web.yaml", "kubectl create deployment web --image=nginx:1.28"],
  flags: [
    ...CREATE_FLAGS,
    ...fileFlags("the objects to create"),
    { name: "selector", short: "l", type: "string", help: "Filter by label selector." },
    { name: "edit", type: "bool", help: "Edit the objects before creating them." },
    { name: "raw", type: "string", help: "API path to POST the file to." },
    { name: "windows-line-endings", type: "bool", help: "Ignored in Kubarium.", hidden: true },
  ],
  commands: [
    createClusterRole,
    createClusterRoleBinding,
    createConfigMap,
    createCronJob,
    createDeployment,
    createIngress,
    createJob,
    createNamespace,
    createBudget,
    createPriorityClass,
    createQuota,
    createRole,
    createRoleBinding,
    createSecret,
    createService,
    createServiceAccount,
    createToken,
  ],
  run,
};

function* run(context: Context): Task<number> {
  const { flags, args } = context;
  const files = fileOptions(flags, context.config.isNamespaceExplicit);
  if (args.length > 0) throw context.usage(`Unexpected args: [${args.join(" ")}]`);
  if (!hasFiles(files)) throw bare("error: must specify one of -f and -k\n");
  if (flags.string("raw") !== "") return yield* raw(context);
  const dryRun = dryRunOf(context);
  const printer = objectPrinter(context, printRequest(context, operation("created", dryRun)));
  let count = 0;
  const selection = {
    files,
    labelSelector: flags.string("selector"),
    namespace: context.namespace,
    continueOnError: true,
  };
  const { failure } = yield* visitObjects(context, selection, function* (info) {
    if (flags.bool("edit")) {
      count++;
      yield* editObjects(context, "edit", [info], createEdited);
      return;
    }
    let object = info.object as AnyObject;
    if (flags.bool("save-config")) object = withLastApplied(object);
    if (dryRun !== "client") {
      const request = createObject(context.rest, info, object, writeQuery(context, dryRun));
      object = yield* withSourceInError("creating", info.source, request);
    }
    count++;
    context.out(printer(object), refOf({ ...info, name: object.metadata?.name ?? info.name }));
  });
  if (failure !== undefined) throw failure;
  if (count === 0) throw fail("no objects passed to create");
  return 0;
}

function* raw(context: Context): Task<number> {
  const { flags, io } = context;
  const [file = ""] = flags.strings("filename");
  const text = file === "-" ? yield* io.input.rest() : (io.files.read(file) ?? "");
  let body: unknown;
  try {
    body = parseJson(text);
  } catch (e) {
    if (e instanceof MaxDepthError) throw fail(TOO_DEEP);
    throw fail("the file of --raw must hold JSON");
  }
  const response = yield* context.rest.call("POST", flags.string("raw"), { body });
  context.out(typeof response === "string" ? response : `${JSON.stringify(response)}\n`);
  return 0;
}
