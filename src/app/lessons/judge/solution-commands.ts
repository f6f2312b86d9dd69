/** Reads the commands of a step's `do` block. Unlike the learner's, they have not run, so only their text is known. */

export interface SolutionCommand {
  readonly program: string;
  /** The arguments that are not flags or their values. `TYPE/NAME` is two of them. */
  readonly args: readonly string[];
  /** The values of flags, by the flag's spelling. */
  readonly flags: ReadonlyMap<string, string>;
}

/** The flags whose value may be the next word, of kubectl itself and of its `delete` and `scale`. */
const TAKES_VALUE = new Set(
  `-f -k -l -n -o -s -v --as --as-group --cluster --context --current-replicas --field-selector --filename
  --grace-period --kubeconfig --namespace --output --replicas --request-timeout --selector --server --timeout --token
  --user`.split(/\s+/),
);

function readCommand(text: string): SolutionCommand {
  const [program = "", ...words] = text.trim().split(/\s+/);
  const isKubectl = program === "k" || program === "kubectl";
  if (!isKubectl) return { program, args: words, flags: new Map() };
  const args: string[] = [];
  const flags = new Map<string, string>();
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const [flag = "", value = ""] = word.split("=");
    if (word.startsWith("-")) flags.set(flag, TAKES_VALUE.has(word) ? (words.shift() ?? "") : value);
    else args.push(...word.split("/"));
  }
  return { program: "kubectl", args, flags };
}

/** The commands that a line chains with `&&` or `;`. What follows a pipe or `||` is left out. */
export const solutionCommands = (line: string): readonly SolutionCommand[] =>
  line
    .replace(/\n[^]*/, "")
    .split(/&&|;/)
    .map((part) => readCommand(part.replace(/\|.*/, "")));

/** The program and subcommand of a line's first command, such as `kubectl get`. */
export function programOfSolution(line: string): string {
  const [first] = solutionCommands(line);
  return [first?.program, ...(first?.args.slice(0, 1) ?? [])].join(" ");
}
