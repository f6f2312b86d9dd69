/** The images of policy engines: programs that the API server asks whether a write may happen. */
import { Late } from "../../../../../shared/late";
import type { RestClient } from "../../../../client/rest-client";
import { MIB } from "../../image-catalog";
import { versionOf } from "../../image-version";
import type { Call, Executable } from "../../programs/call";
import { behave } from "../../programs/interpreter";
import { plain } from "../answers";
import { debian, ordinary, type Entry } from "../entry";
import { podClient } from "../proxy/pod-client";
import { standIn, standInThat, UNKNOWN } from "../stand-in";
import type { Guard } from "./guard";
import type { opa } from "./opa/command";
import type { manage } from "./opa/kube-mgmt";
import { answerTo, reviewIn } from "./review";

/** What an engine does, in the name of its pod's account. */
export const guards = new Late<(client: RestClient, call: Call) => Guard>("policies");

/** Open Policy Agent, and the program that fills it from a cluster. */
export const agents = new Late<{ readonly opa: typeof opa; readonly manage: typeof manage }>("OPA");

/** With what is not modelled, as bundles are, a stand-in runs. */
const agent: Executable = function* (call) {
  const { words, context } = call;
  const code = yield* agents.get().opa(call, words.slice(1), versionOf(context, ""), context.term);
  return code ?? (yield* standIn(call));
};

const manager: Executable = function* (call) {
  const client = call.context.isMain ? podClient(call, "kube-mgmt") : undefined;
  if (client === undefined) return yield* standIn(call);
  call.process.spawn("policies", agents.get().manage(client, call));
  return yield* behave(ordinary({}), call);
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

const engine: Executable = function* (call) {
  const client = call.context.isMain ? podClient(call, call.words[0] ?? "") : undefined;
  if (client === undefined) return yield* standIn(call);
  const guard = guards.get()(client, call);
  call.process.spawn("policies", guard.run());
  return yield* standInThat(call, (asked) => {
    const review = reviewIn(asked);
    return review === undefined ? plain("ok") : answerTo(review, guard.judge(asked.path, review));
  });
};

const REGISTRIES = ["reg.kyverno.io/kyverno", "ghcr.io/kyverno"];
const KYVERNOS = ["kyverno", "background-controller", "reports-controller"];

export const POLICY_ENGINES: readonly Entry[] = [
  alone("opa", agent),
  alone("kube-mgmt", manager),
  {
    ...UNKNOWN,
    names: [
      "openpolicyagent/gatekeeper",
      ...REGISTRIES.flatMap((registry) => KYVERNOS.map((name) => `${registry}/${name}`)),
    ].join(" "),
    tags: "any",
    base: [debian],
    size: 30 * MIB,
    anything: engine,
  },
];
