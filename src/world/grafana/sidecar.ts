/** kiwigrid/k8s-sidecar: syncs the files of labeled ConfigMaps to a folder. */
import { configMaps } from "../kit/api";
import { SECOND } from "../kit/kernel";
import { podClient } from "../kit/pod-client";
import type { Executable } from "../kit/runtime";
import { FileError } from "../kit/shell";

export const collector: Executable = function* (call) {
  const { variables, files } = call;
  const [label, value, folder] = ["LABEL", "LABEL_VALUE", "FOLDER"].map((name) => variables.get(name));
  const client = podClient(call, "k8s-sidecar");
  if (!label || !folder || client === undefined) return (call.err("It needs LABEL, FOLDER and a token\n"), 1);
  call.out("In Kubarium it collects ConfigMaps alone, and calls no REQ_URL\n");
  const where = variables.get("NAMESPACE") || call.context.sandbox.namespace;
  const options = { labelSelector: value ? `${label}=${value}` : label, quiet: true };
  for (let written = new Map<string, string>(); ; yield 10 * SECOND) {
    const found = yield* client.list(configMaps, /^ALL$|,/.test(where) ? undefined : where, options);
    if (!found.ok) call.err(`${found.error.message}\n`);
    if (!found.ok) continue;
    const meant = found.value.items.filter(
      ({ metadata }) => where === "ALL" || where.split(",").includes(metadata.namespace),
    );
    const wanted = new Map(meant.flatMap(({ data }) => Object.entries(data ?? {})));
    try {
      for (const name of written.keys()) if (!wanted.has(name)) files.remove(`${folder}/${name}`);
      for (const [name, text] of wanted)
        if (written.get(name) !== text) files.write(`${folder}/${name}`, text);
    } catch (e) {
      if (!(e instanceof FileError)) throw e;
      return (call.err(`${folder}: ${e.message}\n`), 1);
    }
    if (variables.get("METHOD") === "LIST") return 0;
    written = wanted;
  }
};
