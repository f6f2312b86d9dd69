/** `npm run fuzz`: runs new random seeds and shrinks the runs that violate an invariant. */
import { randomInt } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import path from "node:path";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { isMainThread, Worker } from "node:worker_threads";
import "../../engine/lazy/whole";
import { serve, type FuzzMessage, type FuzzJob } from "../harness/fuzz/worker";

const FOLDER = "reports/fuzz";
const USAGE = `Run random actions and faults against the simulation, and check its invariants.

Usage: npm run fuzz -- [--minutes N] [--threads N] [--seed N]

Options:
  --minutes N   stop starting new runs after N minutes (default 5)
  --threads N   number of parallel runs (default: the number of CPU cores)
  --seed N      run only this seed
  --help        show this help

A run that violates an invariant is minimized and saved in ${FOLDER}. Drop the file on the page to replay it.
`;
const SEEDS = 2 ** 32;
const PROGRESS_INTERVAL_MS = 15_000;

const printLine = (text: string): unknown => process.stdout.write(`${text}\n`);

/** Parses an optional integer option within bounds. */
function number(name: string, text: string | undefined, min: number, max: number): number | undefined {
  if (text === undefined) return undefined;
  const value = /^\d+$/.test(text) ? Number(text) : NaN;
  if (value >= min && value <= max) return value;
  throw new Error(`--${name} must be a whole number from ${min} to ${max}, not ${text}`);
}

class Fuzz {
  readonly #started = Date.now();
  /** Returns the next seed, or undefined if none are left. */
  readonly #next: () => number | undefined;
  readonly #known = new Set<string>();
  /** Remaining action count of each run being shrunk, by seed. */
  readonly #shrinking = new Map<number, number>();
  #completed = 0;
  #failed = 0;

  constructor(next: () => number | undefined) {
    this.#next = next;
  }

  /** @returns how many runs failed */
  async run(threads: number): Promise<number> {
    const timer = setInterval(() => this.#printProgress(), PROGRESS_INTERVAL_MS);
    await Promise.all(Array.from({ length: threads }, () => this.#work()));
    clearInterval(timer);
    this.#printProgress();
    return this.#failed;
  }

  /** Starts a worker thread and sends it seeds until none are left. */
  #work(): Promise<void> {
    return new Promise((resolve, reject) => {
      const worker = new Worker(fileURLToPath(import.meta.url), { execArgv: ["--enable-source-maps"] });
      const order = (): void => {
        const seed = this.#next();
        if (seed === undefined) void worker.terminate().then(() => resolve());
        else worker.postMessage({ seed, known: [...this.#known] } satisfies FuzzJob);
      };
      worker.on("error", reject);
      worker.on("message", (answer: FuzzMessage) => {
        if (this.#handleMessage(answer)) order();
      });
      order();
    });
  }

  /** @returns whether the thread that sent the message has finished its seed */
  #handleMessage(answer: FuzzMessage): boolean {
    const { seed } = answer;
    if (answer.kind === "shorter") {
      this.#shrinking.set(seed, answer.actions);
      return false;
    }
    if (answer.kind === "short") {
      this.#shrinking.delete(seed);
      const file = path.join(FOLDER, `seed-${seed}.kubarium.json`);
      mkdirSync(FOLDER, { recursive: true });
      writeFileSync(file, answer.session);
      printLine(`seed ${seed}, minimized: ${file}\n${answer.story.map((line) => `    ${line}`).join("\n")}`);
      return true;
    }
    this.#completed++;
    const [first] = answer.problems;
    if (first === undefined) return true;
    this.#failed++;
    printLine(`seed ${seed} fails: npm run fuzz -- --seed ${seed}`);
    for (const problem of answer.problems) printLine(`    ${problem}`);
    this.#known.add(answer.promise);
    return !answer.goesOn;
  }

  #printProgress(): void {
    const seconds = Math.round((Date.now() - this.#started) / 1000);
    const time = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
    const shrinking = [...this.#shrinking].map(
      ([seed, deeds]) => `; seed ${seed} is reduced to ${deeds} actions`,
    );
    printLine(`${time}: ${this.#completed} runs, ${this.#failed} failed${shrinking.join("")}`);
  }
}

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: {
      minutes: { type: "string" },
      threads: { type: "string" },
      seed: { type: "string" },
      help: { type: "boolean", default: false },
    },
  });
  if (values.help) {
    printLine(USAGE);
    return;
  }
  const minutes = number("minutes", values.minutes, 1, 100_000) ?? 5;
  const threads = number("threads", values.threads, 1, 1000) ?? availableParallelism();
  const seed = number("seed", values.seed, 0, SEEDS - 1);
  const end = Date.now() + minutes * 60_000;
  const only = seed === undefined ? [] : [seed];
  const next =
    seed === undefined ? () => (Date.now() < end ? randomInt(SEEDS) : undefined) : () => only.pop();
  const failed = await new Fuzz(next).run(seed === undefined ? threads : 1);
  if (failed > 0) process.exitCode = 1;
}

if (isMainThread) {
  main().catch((error: unknown) => {
    process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n\n${USAGE}`);
    process.exitCode = 2;
  });
} else serve();
