/** Charts in a local registry on the workstation. Each archive is stored as the OCI manifest of its version tag. */
import type { Task } from "../kit/kernel";
import { fail, outputOf, resolvePath, type Command, type Flag } from "../kit/kubectl";
import { at, baseName, bytesOfText, readJson, sha256, textsIn } from "../kit/shared";
import type { ProgramIo } from "../kit/shell";
import { unpacked } from "./archives";
import { PLAIN_HTTP } from "./flags";
import { textOf } from "./functions/text";
import { fetched, readValues } from "./values";

const LOCAL = /^oci:\/\/((?:localhost|127\.[\d.]+):\d+)((?:\/[\w.-]+)*)\/?$/;

export const isInLocalRegistry = (address: string): boolean => LOCAL.test(address);

/** Pulls a version, by default the last that the registry lists. @returns the archive's path */
export function* fromRegistry(io: ProgramIo, address: string, version: string): Task<string> {
  const [, host, name = ""] = LOCAL.exec(address) ?? [];
  const url = `http://${host}/v2${name}`;
  const tag = version || textsIn(at(readJson(yield* fetched(io, `${url}/tags/list`)), "tags")).at(-1);
  const path = resolvePath(io, `~/.cache/helm/registry/${baseName(name)}-${tag}.tgz`);
  io.files.write(path, yield* fetched(io, `${url}/manifests/${tag}`));
  return path;
}

export const push: Command = {
  name: "push",
  summary: "Sends a packed chart to a registry",
  usage: "push [CHART] [REMOTE]",
  flags: [PLAIN_HTTP],
  *run({ io, args: [file = "", remote = ""] }) {
    const path = resolvePath(io, file);
    const folder = unpacked(io, path);
    if (folder === undefined) throw fail(`${file}: no such file, or none that helm package has made`);
    const [, host, under] = LOCAL.exec(remote) ?? [];
    const { name, version } = readValues(io.files.read(`${folder}/Chart.yaml`) ?? "", "Chart.yaml");
    const [repository, tag] = [`${under}/${textOf(name)}`, textOf(version)];
    if (host === undefined || !/^[\w./ -]+$/.test(`${path} ${repository} ${tag}`))
      throw fail(
        "here, only a registry of your own takes charts: docker run -dp 5000:5000 registry, oci://localhost:5000",
      );
    const url = `http://${host}/v2${repository}/manifests/${tag}`;
    const status = yield* outputOf(
      io,
      `curl -so /dev/null -w '%{http_code}' -X PUT --data-binary '@${path}' '${url}'`,
    );
    if (status !== "201")
      throw fail(`failed to push to ${url}: ${status === "000" ? "connection refused" : status}`);
    io.out(
      `Pushed: ${host}${repository}:${tag}\nDigest: sha256:${sha256(bytesOfText(io.files.read(path) ?? ""))}\n`,
    );
    return 0;
  },
};

const LOGIN: readonly Flag[] = [
  { name: "username", short: "u", type: "string", help: "Who." },
  { name: "password", short: "p", type: "string", help: "Any will do." },
  { name: "password-stdin", type: "bool", help: "It is piped in." },
  { name: "insecure", type: "bool", help: "Makes no difference here." },
  PLAIN_HTTP,
];

const messageCommand = (name: string, text: (host: string) => string): Command => ({
  name,
  summary: "Makes no difference: no registry here asks Helm who it is",
  usage: `registry ${name} HOST`,
  flags: LOGIN,
  *run({ io, args: [host = ""] }) {
    io.out(`${text(host)}\n`);
    return 0;
  },
});

export const registry: Command = {
  name: "registry",
  summary: "Logs in to registries, and out",
  usage: "registry",
  commands: [
    messageCommand("login", () => "Login Succeeded"),
    messageCommand("logout", (host) => `Removing login credentials for ${host}`),
  ],
};
