/** `kubectx` and `kubens`: switch the current context or namespace. */
import type { Task } from "../kit/kernel";
import { resolvePath } from "../kit/shared";
import type { ShellIo, ShellProgram, Tool } from "../kit/shell";

interface Choice {
  /** The command that lists the choices, one per line. */
  readonly list: string;
  readonly current: string;
  readonly use: (name: string) => string;
  readonly missing: (name: string) => string;
  readonly said: (name: string) => string;
}

const CHOICES = {
  kubectx: {
    list: "kubectl config get-contexts -o name",
    current: "kubectl config current-context",
    use: (name) => `kubectl config use-context '${name}'`,
    missing: (name) => `error: failed to switch context: no context exists with the name: "${name}"\n`,
    said: (name) => `✔ Switched to context "${name}".\n`,
  },
  kubens: {
    list: "kubectl get namespaces -o jsonpath='{range .items[*]}{.metadata.name}{\"\\n\"}{end}'",
    current: "kubectl config view --minify -o jsonpath='{..namespace}'",
    use: (name) => `kubectl config set-context --current --namespace='${name}'`,
    missing: (name) => `error: no namespace exists with name "${name}"\n`,
    said: (name) => `✔ Active namespace is "${name}"\n`,
  },
} as const satisfies Readonly<Record<string, Choice>>;

const choose = (choice: Choice): ShellProgram =>
  function* run(io: ShellIo): Task<number> {
    const [given] = io.args;
    const current = (yield* io.output(choice.current)).trim() || "default";
    if (given === "-c" || given === "--current") {
      io.out(`${current}\n`);
      return 0;
    }
    const names = (yield* io.output(choice.list)).split("\n").filter((name) => name !== "");
    if (given === undefined) {
      io.out(names.map((name) => `${name}\n`).join(""));
      return names.length === 0 ? 1 : 0;
    }
    // A dash selects the previous value.
    const last = resolvePath(io.cwd, `/root/.kube/${io.name}`);
    const name = given === "-" ? (io.files.read(last) ?? "") : given;
    if (!names.includes(name)) {
      io.err(choice.missing(name));
      return 1;
    }
    yield* io.output(choice.use(name));
    io.files.write(last, current);
    io.err(choice.said(name));
    return 0;
  };

export const TOOLS: Readonly<Record<string, Tool>> = {
  kubectx: { run: choose(CHOICES.kubectx) },
  kubens: { run: choose(CHOICES.kubens) },
};
