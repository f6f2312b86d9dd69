/** Images of Open Policy Agent and kube-mgmt. */
import { behaviorWith, type Entry } from "../kit/entry";
import { podClient } from "../kit/pod-client";
import { behave, MIB, versionOf, type Executable } from "../kit/runtime";
import { standIn } from "../kit/stand-in";
import { opa } from "./command";
import { manage } from "./kube-mgmt";

/** Runs a stand-in for unmodeled features, such as bundles. */
const agent: Executable = function* (call) {
  const { words, context } = call;
  const code = yield* opa(call, words.slice(1), versionOf(context, ""), context.term);
  return code ?? (yield* standIn(call));
};

const manager: Executable = function* (call) {
  const client = call.context.isMain ? podClient(call, "kube-mgmt") : undefined;
  if (client === undefined) return yield* standIn(call);
  call.process.spawn("policies", manage(client, call));
  return yield* behave(behaviorWith({}), call);
};

const alone = (name: string, program: Executable): Entry => ({
  names: `openpolicyagent/${name}`,
  tags: "any",
  base: [],
  size: 25 * MIB,
  tools: "none",
  entrypoint: [`/${name}`],
  programs: { [name]: program },
});

export const IMAGES: readonly Entry[] = [
  alone("opa", agent),
  { ...alone("kube-mgmt", manager), callsApi: true },
];
