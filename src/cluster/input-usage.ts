/** Records the variables and files that one run of a container has read. */
import { baseName } from "../shared/text/path";
import type { ContainerConfig } from "../kubernetes/node/runtime/cri/types";
import { toolsOf } from "../kubernetes/node/runtime/programs/shell/families";
import type { Folders } from "../machine/userland/filesystem/files";
import type { InputObserver } from "../machine/userland/input-observer";

const READ_METHODS: ReadonlySet<unknown> = new Set([
  "read",
  "content",
  "list",
  "stat",
  "isFile",
  "copy",
  "move",
]);

function readsEnvironment(name: string, args: readonly string[]): boolean {
  if (name === "env" || name === "printenv") return args.every((arg) => arg.startsWith("-"));
  if (name === "awk" || name === "jq") return args.some((arg) => /\b(?:ENVIRON|ENV|env)\b/.test(arg));
  return name === "envsubst";
}

export class InputUsage implements InputObserver {
  /** Expanded variables, except those that only the script defines. */
  readonly variables = new Set<string>();
  readonly paths = new Set<string>();
  readsAllVariables = false;
  readonly #container: ContainerConfig;
  /** Shared by all shells of the container, because `flock` keys its locks by this object. */
  #watchedFiles: Folders | undefined;
  #isObserved = false;
  /** Applications are the programs other than the base image's tools. Their reads are not recorded. */
  #startedApplications = 0;
  /** Applications that failed, are still running, or whose output was captured. */
  #relevantApplications = 0;

  constructor(container: ContainerConfig) {
    this.#container = container;
    // The main program starts before it can be observed.
    const { command = [], args = [] } = container.spec?.container ?? {};
    if (this.#isTool(baseName(command[0] ?? ""))) this.onProgram([...command, ...args]);
  }

  #isTool(name: string): boolean {
    return name === "bash" || toolsOf({ container: this.#container }).has(name);
  }

  /** True if the result depends on a program that could have read any variable or file. */
  get mayReadAnything(): boolean {
    return !this.#isObserved || this.#relevantApplications > 0;
  }

  onVariable(name: string, isSet: boolean): void {
    // The shell itself looks up IFS to split words.
    if (name === "IFS" || !/^[a-z_]/i.test(name) || this.variables.has(name)) return;
    if (!isSet || this.#container.env.some((one) => one.name === name)) this.variables.add(name);
  }

  onProgram([path = "", ...args]: readonly string[]): (code: number) => void {
    const name = baseName(path);
    this.#isObserved = true;
    this.readsAllVariables ||= readsEnvironment(name, args);
    if (name === "printenv") for (const arg of args) this.variables.add(arg);
    if (this.#isTool(name)) return () => {};
    this.#startedApplications++;
    this.#relevantApplications++;
    return (code) => {
      if (code === 0) this.#relevantApplications--;
    };
  }

  /** Call before a pipeline, and call the result after it. */
  onPipeline(isCaptured: boolean): () => void {
    this.#isObserved = true;
    const before = this.#startedApplications;
    return () => {
      if (isCaptured && this.#startedApplications > before) this.#relevantApplications++;
    };
  }

  watchFiles(files: Folders): Folders {
    this.#watchedFiles ??= new Proxy(files, {
      get: (target, key): unknown => {
        const member: unknown = Reflect.get(target, key);
        if (typeof member !== "function") return member;
        return (...args: unknown[]): unknown => {
          if (READ_METHODS.has(key) && typeof args[0] === "string") this.paths.add(args[0]);
          return Reflect.apply(member, target, args);
        };
      },
    });
    return this.#watchedFiles;
  }
}
