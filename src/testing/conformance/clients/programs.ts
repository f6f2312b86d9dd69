import { spawn } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { CACHE, clientPath, RELEASES } from "../../../../.ci/clients.mjs";

/** A client's exit code and output. */
export interface ClientResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

export interface RunOptions {
  readonly stdin?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** Sends SIGINT once stdout contains this text. */
  readonly until?: string;
  /** Called with all of stdout on each new chunk. `stop` sends SIGINT. */
  readonly onOutput?: (stdout: string, stop: () => void) => void;
}

type Release = "1.30" | "1.36";

/** False if the real clients are not installed. Tests that need them are then skipped. */
export const HAVE_CLIENTS = RELEASES.every(({ name }) =>
  ["kubectl", "helm"].every((program) => existsSync(path.join(CACHE, name, program))),
);

/** An isolated directory for a client's home, caches and configuration. */
export class ClientHome {
  readonly folder = mkdtempSync(path.join(tmpdir(), "kubarium-client-"));
  readonly #env: Readonly<Record<string, string>>;

  constructor(kubeconfig: string) {
    const at = (name: string): string => {
      const folder = path.join(this.folder, name);
      mkdirSync(folder, { recursive: true });
      return folder;
    };
    this.#env = {
      PATH: process.env["PATH"] ?? "",
      HOME: this.folder,
      KUBECONFIG: kubeconfig,
      KUBECACHEDIR: at("cache"),
      KUBECTL_KUBERC: "false",
      // Short-lived processes gain nothing from more cores, and use up to 25% more CPU with them.
      GOMAXPROCS: "1",
      // Short-lived processes do not benefit from garbage collection either.
      GOGC: "off",
      GOMEMLIMIT: "500MiB",
      HELM_CACHE_HOME: at("helm-cache"),
      HELM_CONFIG_HOME: at("helm-config"),
      HELM_DATA_HOME: at("helm-data"),
    };
  }

  kubectl(
    args: readonly string[],
    options: RunOptions = {},
    release: Release = "1.36",
  ): Promise<ClientResult> {
    return this.#run(clientPath(release, "kubectl"), args, options);
  }

  /** Runs a shell command with kubectl on the PATH. */
  shell(line: string, options: RunOptions = {}): Promise<ClientResult> {
    const path_ = `${path.dirname(clientPath("1.36", "kubectl"))}:${process.env["PATH"] ?? ""}`;
    return this.#run("/bin/sh", ["-c", line], { ...options, env: { ...options.env, PATH: path_ } });
  }

  helm(args: readonly string[], options: RunOptions = {}, release: Release = "1.36"): Promise<ClientResult> {
    return this.#run(clientPath(release, "helm"), args, options);
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }

  #run(program: string, args: readonly string[], options: RunOptions): Promise<ClientResult> {
    return new Promise((resolve, reject) => {
      const child = spawn(program, args, { cwd: this.folder, env: { ...this.#env, ...options.env } });
      let stdout = "";
      let stderr = "";
      child.stdout.on("data", (chunk) => {
        stdout += String(chunk);
        options.onOutput?.(stdout, () => child.kill("SIGINT"));
        if (options.until !== undefined && stdout.includes(options.until)) child.kill("SIGINT");
      });
      child.stderr.on("data", (chunk) => (stderr += String(chunk)));
      child.once("error", reject);
      child.once("close", (code) => resolve({ code: code ?? -1, stdout, stderr }));
      // The program may exit before it has read all input.
      child.stdin.on("error", () => {});
      child.stdin.end(options.stdin ?? "");
    });
  }
}
