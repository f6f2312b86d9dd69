import { compareText } from "../../shared/text/compare";
import { encodeBase64 } from "../../shared/encoding/base64";
import { issue, KUBERNETES } from "../../shared/pki/authorities";
import { ADDRESSES } from "../../cluster/topology";
import { kubectl } from "../../tools/kubectl/kubectl";
import type { Task } from "../../machine/kernel/task";
import { SECOND } from "../../machine/kernel/time";
import { download } from "../../machine/userland/network/download";
import type { ObjectRef, ProgramIo } from "../../machine/userland/io";
import type { Names } from "../../machine/userland/network/resolver";
import type { ClusterHarness } from "./cluster-harness";

/** The output and exit code of a kubectl command. */
export interface KubectlRun {
  readonly out: string;
  readonly err: string;
  /** The exit code; undefined if the command is still running or was interrupted. */
  readonly code: number | undefined;
  /** Output lines that name an object, each with its reference. */
  readonly refs: readonly { readonly text: string; readonly ref: ObjectRef }[];
}

export interface KubectlOptions {
  readonly stdin?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** Interrupts the command after this many microseconds, like Ctrl+C. */
  readonly stopAfter?: number;
  /** A fake editor. Returns the edited text, or undefined to quit without saving. */
  readonly edit?: (text: string) => string | undefined;
}

/** A resolver configuration without cluster DNS. */
const OUTSIDE: Names = { hosts: () => undefined, dns: { servers: [], searches: [], ndots: 1 } };
const ADMIN = issue(KUBERNETES, [
  ["O", "system:masters"],
  ["CN", "kubernetes-admin"],
]);

/** A workstation with a home directory, on which tests run kubectl. */
export class KubectlStation {
  readonly files = new Map<string, string>();
  readonly #world: ClusterHarness;

  constructor(world: ClusterHarness) {
    this.#world = world;
    this.files.set("/home/operator/.kube/config", kubeconfigText());
  }

  /** Runs a command line to completion. Arguments that contain spaces must be quoted. */
  run(line: string, options: KubectlOptions = {}): KubectlRun {
    return this.args(splitWords(line), options);
  }

  args(args: readonly string[], options: KubectlOptions = {}): KubectlRun {
    const host = this.#world.cluster.kernel.network.host("workstation");
    let out = "";
    let err = "";
    let code: number | undefined;
    const refs: { text: string; ref: ObjectRef }[] = [];
    const files = this.#fileSystem();
    const lines = options.stdin?.split("\n") ?? [];
    if (lines.at(-1) === "") lines.pop();
    this.#world.cluster.kernel.external(() => {
      host.start("kubectl-test", function* (process): Task {
        const io: ProgramIo = {
          process,
          args,
          env: new Map(Object.entries({ HOME: "/home/operator", ...options.env })),
          cwd: "/home/operator",
          files,
          input: {
            piped: options.stdin !== undefined,
            *line() {
              return lines.shift();
            },
            *rest() {
              return lines
                .splice(0)
                .map((l) => `${l}\n`)
                .join("");
            },
          },
          isTerminal: false,
          out(text, ref) {
            out += text;
            if (ref !== undefined) refs.push({ text, ref });
          },
          err: (text) => (err += text),
          *edit(_name, text) {
            return options.edit?.(text);
          },
          download: (url) => download(process, OUTSIDE, url),
        };
        code = yield* kubectl(io);
      });
    });
    if (options.stopAfter === undefined) {
      this.#world.until(`kubectl ${args.join(" ")} ends`, () => code !== undefined, 400 * SECOND);
    } else {
      this.#world.run(options.stopAfter);
      host.processes.get("kubectl-test")?.kill();
    }
    return { out, err, code, refs };
  }

  #fileSystem(): ProgramIo["files"] {
    const { files } = this;
    return {
      read: (path) => files.get(path),
      content: (path) => files.get(path),
      put: (path, content) => void files.set(path, JSON.stringify(content)),
      write: (path, text) => void files.set(path, text),
      remove: (path) => files.delete(path),
      list(path) {
        const prefix = path.endsWith("/") ? path : `${path}/`;
        const names = [...files.keys()]
          .filter((f) => f.startsWith(prefix))
          .map((f) => f.slice(prefix.length).replace(/\/.*$/s, "/"));
        return names.length === 0 ? undefined : [...new Set(names)].sort(compareText);
      },
    };
  }
}

function kubeconfigText(): string {
  const server = `https://${ADDRESSES.loadBalancer}:${ADDRESSES.apiPort}`;
  return `apiVersion: v1
kind: Config
clusters:
- name: kubarium
  cluster:
    server: ${server}
contexts:
- name: admin@kubarium
  context:
    cluster: kubarium
    user: admin
current-context: admin@kubarium
users:
- name: admin
  user:
    client-certificate-data: ${encodeBase64(ADMIN.certificate)}
    client-key-data: ${encodeBase64(ADMIN.key)}
`;
}

/** Splits a command line into arguments, honoring single and double quotes. */
function splitWords(line: string): string[] {
  const words: string[] = [];
  for (const [, a] of line.matchAll(/((?:[^\s'"]|'[^']*'|"[^"]*")+)/g)) {
    words.push(
      (a as string).replace(
        /'([^']*)'|"([^"]*)"/g,
        (_, x: string | undefined, y: string | undefined) => x ?? y ?? "",
      ),
    );
  }
  return words;
}
