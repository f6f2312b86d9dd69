/** `kubarium try`: do manifests hold when machines fail? */
import { writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import process from "node:process";
import { ok, type Result } from "../../shared/result";
import type { Twin } from "../../shared/twin";
import type { History } from "../../sim/cluster/commands";
import { sessionOf, writeSession } from "../../sim/cluster/saved";
import { SECOND } from "../../sim/kernel/time";
import { faultText } from "../../ui/i18n/twin-faults";
import { printableJson, printableLines } from "../printable";
import { fromFiles } from "../twin/sources";
import { byVerdict, judgedFuture } from "./judge";
import { containerKey } from "./lacking";
import { liveAll } from "./lives";
import { madeUpFor } from "./made-up";
import { objectsIn, readManifests, unconverted, type Manifest } from "./manifests";
import { parseTryOptions, usage, type TryOptions } from "./options";
import { configOf, emptyCluster } from "./place";
import { aboutFiles, junitOf, tableOf, type Report } from "./report";
import { arriveSafely } from "./secrets/choose";
import { arrive, type Arrived } from "./trial";
import { variationsOf } from "./variations";

/** @param command the words that run it */
export async function tryProgram(args: readonly string[], command: string): Promise<void> {
  const options = parseTryOptions(args);
  if (!options.ok) return refuse(`${options.error}\n\n${usage(command)}`);
  if (options.value === "help") {
    console.log(usage(command));
    return;
  }
  try {
    const report = await tried(options.value, availableParallelism(), writeFileSync, command);
    const { json, junit } = options.value;
    if (junit !== undefined) writeFileSync(junit, junitOf(report));
    console.log(json ? printableJson({ ...report, notes: aboutFiles(report) }) : tableOf(report));
    process.exitCode = report.holds ? 0 : 1;
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    refuse(error.message);
  }
}

function refuse(text: string): void {
  console.error(printableLines(text));
  process.exitCode = 2;
}

/** @throws in a sentence, when a file cannot be read or the API server refuses it */
export async function tried(
  { files, config, managed, twin: dump, lose, drain, restart, atLeast }: TryOptions,
  threads: number,
  keep: (file: string, text: string) => void,
  command?: string,
): Promise<Report> {
  const manifests = (await readManifests(files, command)).map(unconverted);
  const twin = dump === undefined ? await emptyCluster(config, managed) : await fromFiles([dump]);
  const chosen = arriveSafely(manifests, (some) => arriveOn(twin, some, config.seed));
  if (!chosen.ok) throw new Error(chosen.error);
  const { arrived, secrets, censor } = chosen.value;
  /** Keeps what opens in the page at this time. */
  const save = (what: string, history: History, time: number): Pick<Report, "session"> => {
    if (secrets === "real") return {};
    const session = `try-${what.replaceAll(/[^\w.-]+/g, "-")}.kubarium.json`;
    keep(session, writeSession(sessionOf(history, time)));
    return { session };
  };
  const { past, copies, idle, isEmpty, madeUp, untried, unjudged, down } = arrived;
  const twinFaults = arrived.faults.map(faultText).map(censor);
  const troubles = arrived.troubles.map((one) => ({ ...one, reasons: one.reasons.map(censor) }));
  const none = {
    madeUp,
    untried,
    idle,
    isEmpty,
    atLeast,
    secrets,
    futures: [],
    troubles,
    twinFaults,
    unjudged,
    down,
  };
  if (troubles.length > 0) return { ...none, holds: false, ...save("never-ready", past.history, past.time) };
  const variations = variationsOf(arrived, { lose, drain, restart });
  if (!variations.ok) throw new Error(variations.error);
  const lives = await liveAll(past, variations.value, threads);
  const judged = variations.value
    .flatMap((variation, i) => {
      const future = lives[i];
      return future === undefined ? [] : [judgedFuture(variation, future, copies, atLeast)];
    })
    .sort(byVerdict);
  const futures = judged.map(({ what, future, holds, sentences }) => ({
    what,
    holds,
    sentences: sentences.map(censor),
    least: future.least,
    ...(!holds &&
      save(
        future.id,
        { ...past.history, entries: future.entries },
        past.time + (future.worstAt || 60 * SECOND),
      )),
  }));
  return { ...none, holds: unjudged.length === 0 && futures.every(({ holds }) => holds), futures };
}

/** Applies manifests, with all that has to be made up for them. */
function arriveOn(
  twin: Twin,
  manifests: readonly Manifest[],
  seed: number,
): Result<Arrived & Pick<Report, "madeUp" | "untried">, string> {
  const { first, told: madeUp, deeds, modelled, operated, excused } = madeUpFor(objectsIn(manifests), twin);
  const arriveWith = (known: typeof deeds): ReturnType<typeof arrive> =>
    arrive(configOf(twin, known, seed), manifests, first, known, excused);
  let arrived = arriveWith(deeds);
  const lacking = arrived.ok ? arrived.value.lacking : new Set();
  const strange = modelled.filter(({ namespace, container, image }) =>
    lacking.has(containerKey(namespace, container, image)),
  );
  if (strange.length > 0) arrived = arriveWith([...deeds, ...strange]);
  const untried = [...operated].map(([id, order]) => ({ id, order }));
  return arrived.ok ? ok({ ...arrived.value, madeUp, untried }) : arrived;
}

/** `kubarium twin` checks a twin as `try --twin` does. */
export { selfCheck } from "./twin-check";
