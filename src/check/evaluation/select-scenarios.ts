/** Which futures are lived. */
import type { Variation } from "../../futures/experiment";
import { draining, losing, variationsFor, type Question } from "../../futures/questions";
import { err, ok, type Result } from "../../shared/result";
import type { TryOptions } from "../input/options";
import type { Deployed } from "../environment/deploy";

const LOSSES: Readonly<Record<string, Question>> = {
  each: "lose worker",
  "each-master": "lose master",
  "each-zone": "lose zone",
  "each-pod": "lose-pod workload",
};

/** The futures that flags ask for. @returns in `Err` what there is not */
export function selectScenarios(
  { scene, copies, isTried, unjudged, troubles, isEmpty }: Deployed,
  { lose, drain, restart }: Pick<TryOptions, "lose" | "drain" | "restart">,
): Result<readonly Variation[], string> {
  if (isEmpty || (copies.size === 0 && troubles.length > 0)) return ok([]);
  const hosts = Object.values(scene.hosts).filter(({ kind }) => kind === "master" || kind === "worker");
  const found: Variation[] = [];
  for (const name of lose) {
    const question = Object.hasOwn(LOSSES, name) ? LOSSES[name] : undefined;
    const inZone = hosts.filter(({ zone }) => zone === name).map(({ id }) => id);
    if (question !== undefined) {
      const all = variationsFor(question, scene).filter(
        ({ what }) => what.key !== "lose-pod" || copies.has(what.workload),
      );
      if (all.length === 0) return err(`--lose ${name}: there is nothing of that kind in the cluster`);
      found.push(...all);
    } else if (hosts.some(({ id }) => id === name)) found.push(losing([name]));
    else if (inZone.length > 0) found.push(losing(inZone, name));
    else
      return err(
        `--lose ${name}: there is no such machine or zone, only ${hosts.map(({ id }) => id).join(", ")}`,
      );
  }
  for (const name of drain) {
    if (name === "each") {
      const all = variationsFor("drain worker", scene);
      if (all.length === 0) return err("--drain each: there is no worker in the cluster");
      found.push(...all);
    } else if (hosts.some(({ id }) => id === name)) found.push(draining(name));
    else
      return err(`--drain ${name}: there is no such machine, only ${hosts.map(({ id }) => id).join(", ")}`);
  }
  for (const name of restart) {
    const all = variationsFor("restart workload", scene).filter(
      ({ what }) =>
        what.key === "restart" &&
        isTried(what.workload) &&
        (name === "each" || what.workload.endsWith(`/${name}`)),
    );
    // Where nothing else is asked for, some manifests have pods alone.
    if (all.length === 0 && name !== "each") return err(`--restart ${name}: there is no such workload`);
    found.push(
      ...all.filter(({ what }) => !troubles.some(({ id }) => "workload" in what && id === what.workload)),
    );
  }
  if (found.length === 0 && troubles.length === 0)
    return err("--restart each: there is no workload that can be rolled out");
  return ok(found.map((variation) => ({ ...variation, only: [...copies.keys(), ...unjudged] })));
}
