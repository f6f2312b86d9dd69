/** Commands that list, tag, save, pull and push the workstation's images. */
import {
  claimImageName,
  imagesIn,
  imagesOn,
  isImage,
  loadImage,
  MANIFEST,
  pushImage,
  repoDigestOf,
  type CriClient,
} from "../kit/containerd";
import { SECOND, type Host, type Task } from "../kit/kernel";
import {
  buildScopeOf,
  imageOf,
  PATH,
  type ContainerConfig,
  type Image,
  type ImageRecord,
} from "../kit/runtime";
import {
  matchesWildcards,
  goFlags,
  longHash,
  parseImageReference,
  repositoryAndTag,
  resolvePath,
  parseWildcards,
  writeTar,
} from "../kit/shared";
import { credentials, type ShellIo } from "../kit/shell";
import { statusOf } from "./engine";
import { filterOf } from "./filters";
import { reportUnused } from "./ignored";
import { loadDockerContainers, type DockerContainer } from "./container-records";
import { requestLocalManifest, isLocal, isLoopback, refusalAt } from "./local-registry";
import { keepLogin, loginAt } from "./logins";
import { printTable } from "./table";

/** Flags accepted by docker or podman. */
const LIST_FLAGS = "all,a digests filter,f= format= history no-trunc noheading,n quiet,q sort= tree";
const LOGIN_FLAGS = `authfile= cert-dir= compat-auth-file= get-login password,p= password-stdin secret= tls-verify
  username,u= verbose,v`;
const PULL_PUSH_FLAGS = `all-tags,a arch= authfile= cert-dir= compress compression-format= compression-level= creds=
  decryption-key= digestfile= disable-content-trust encrypt-layer= encryption-key= force-compression format,f= os=
  platform= policy= quiet,q remove-signatures retry-delay= retry= sign-by-sigstore-private-key= sign-by-sigstore=
  sign-by-sq-fingerprint= sign-by= sign-passphrase-file= tls-verify variant=`;

/** The placeholder name of an image built without a tag. */
export const UNNAMED = "untagged";
export const isDangling = ({ reference }: ImageRecord): boolean => reference.endsWith(`/${UNNAMED}:latest`);

/** Omits the default registry and `library/`, as docker does. */
export const shortName = (reference: string): string => reference.replace(/^docker\.io\/(?:library\/)?/, "");
export const shortId = ({ id }: Pick<ImageRecord, "id">): string => id.replace(/^.*sha256:/, "").slice(0, 12);

const digestOf = ({ id }: ImageRecord): string => id.replace(/^.*@/, "");

/** Finds an image by name, digest or ID. podman's `localhost/` prefix is optional. */
export function imageNamed(host: Host, name: string): ImageRecord | undefined {
  const images = imagesOn(host);
  const names = new Set([name, `localhost/${name}`].map((one) => parseImageReference(one)?.full));
  return (
    images.find(({ reference }) => names.has(reference)) ??
    images.find((image) => names.has(repoDigestOf(image))) ??
    images.find((image) => name.length >= 4 && shortId(image).startsWith(name.slice(0, 12)))
  );
}

/** Whether an image is `other` or is derived from it. */
export function isMadeOf(host: Host, name: string, other: string): boolean {
  const [image, origin] = [imageNamed(host, name), imageNamed(host, other)];
  return (
    origin !== undefined && image !== undefined && origin.layers.every((id) => image.layers.includes(id))
  );
}

/** Writes an image archive. Layer contents are not included. */
export function saveImages(
  io: Pick<ShellIo, "files" | "cwd" | "out" | "err" | "name" | "process">,
  path: string | undefined,
  images: readonly ImageRecord[],
): void {
  io.err(
    `${io.name}: layers are not simulated in Kubarium: a real archive also has the files of every layer\n`,
  );
  const listed = images.map((image) => ({ ...image, RepoTags: [shortName(image.reference)] }));
  const texts = {
    [MANIFEST]: JSON.stringify(listed),
    "index.json": JSON.stringify({ schemaVersion: 2, manifests: listed.map(({ id }) => ({ digest: id })) }),
    ...Object.fromEntries(
      listed.map((image) => [
        `blobs/sha256/${image.id.replace(/^.*sha256:/, "")}`,
        JSON.stringify(inspected(io, image)),
      ]),
    ),
    "oci-layout": '{"imageLayoutVersion":"1.0.0"}',
  };
  const plain = { kind: "file", mode: 0o644, uid: 0, gid: 0, time: 0 } as const;
  const entries = Object.entries(texts).map(([name, text]) => ({ ...plain, name, text }));
  if (path === undefined) io.out(writeTar(entries));
  else io.files.write(resolvePath(io.cwd, path), writeTar(entries));
}

const unknown = (io: ShellIo, name: string): number => {
  io.err(`Error response from daemon: No such image: ${name.includes(":") ? name : `${name}:latest`}\n`);
  return 1;
};

export function list(io: ShellIo, args: readonly string[]): number {
  const given = goFlags(args, LIST_FLAGS);
  reportUnused(io, given, "all digests filter format quiet");
  const { host } = io.process;
  const [wanted] = given.rest;
  const nameOf = ({ reference }: ImageRecord): string => shortName(reference).replace(/^localhost\//, "");
  const isShown = filterOf<ImageRecord>(given.all("filter"), {
    dangling: (image, value) => String(isDangling(image)) === value,
    reference: (image, value) =>
      [nameOf(image), nameOf(image).replace(/:[^:]*$/, "")].some((name) =>
        matchesWildcards(name, parseWildcards(value, "*?")),
      ),
  });
  if (typeof isShown === "string") {
    io.err(`Error response from daemon: ${isShown}\n`);
    return 1;
  }
  const shown = imagesOn(host).filter(
    (image) => (wanted === undefined || nameOf(image).startsWith(wanted)) && isShown(image),
  );
  if (given.has("quiet")) {
    for (const image of shown) io.out(`${shortId(image)}\n`);
    return 0;
  }
  const format = given.value("format");
  const ifDigests = (cell: string): string[] =>
    given.has("digests") || format?.includes(".Digest") ? [cell] : [];
  const rows = shown.toReversed().map((image) => {
    const [repository, tag] = repositoryAndTag(image.reference);
    const digest = ifDigests(digestOf(image));
    return [shortName(repository), tag, ...digest, shortId(image), "just now", sizeText(image.size)];
  });
  printTable(io, ["Repository", "Tag", ...ifDigests("Digest"), "ID", "CreatedSince", "Size"], rows, format);
  return 0;
}

export const sizeText = (bytes: number): string =>
  bytes >= 1e9 ? `${(bytes / 1e9).toPrecision(3)}GB` : `${Number((bytes / 1e6).toPrecision(3))}MB`;

/** `podman image tree`: lists an image's layers, base layer first. */
export function tree(io: ShellIo, [name = ""]: readonly string[]): number {
  const image = imageNamed(io.process.host, name);
  if (image === undefined) return unknown(io, name);
  io.out(
    `Image ID: ${shortId(image)}\nTags:     [${image.reference}]\nSize:     ${sizeText(image.size)}\nImage Layers\n`,
  );
  for (const [i, layer] of image.layers.entries()) {
    const top = imagesOn(io.process.host).filter(({ layers }) => layers.at(-1) === layer);
    const of = top.length === 0 ? "" : ` Top Layer of: [${top.map(({ reference }) => reference).join(" ")}]`;
    io.out(`${i === image.layers.length - 1 ? "└" : "├"}── ID: ${longHash(layer, 2).slice(0, 12)}${of}\n`);
  }
  return 0;
}

export function tag(io: ShellIo, [name = "", other = ""]: readonly string[]): number {
  const { host } = io.process;
  const image = imageNamed(host, name);
  const reference = parseImageReference(other)?.full;
  if (image === undefined) return unknown(io, name);
  if (reference === undefined) {
    io.err(`Error parsing reference: "${other}" is not a valid repository/tag: invalid reference format\n`);
    return 1;
  }
  if (other.includes("@")) return io.printError("refusing to create a tag with a digest reference");
  nameImage(io, { ...image, reference, runs: image.runs ?? image.reference }, image.reference);
  return 0;
}

/** Stores an image that was built or tagged. No registry has it until it is pushed. @param from its origin */
export function nameImage(io: ShellIo, image: ImageRecord, from: string): void {
  loadImage(io.process.host, image);
  claimImageName(io.process.kernel, image.reference, from);
  // After `eval $(minikube docker-env)`, docker works on the nodes' images.
  if (io.env.has("MINIKUBE_ACTIVE_DOCKERD")) loadOnNodes(io, [image.reference]);
}

/** Finds a container that uses this image name. With `running`, stopped containers are ignored. */
export function* userOf(
  host: Host,
  cri: CriClient,
  image: ImageRecord,
  running: boolean,
): Task<DockerContainer | undefined> {
  for (const known of loadDockerContainers(host)) {
    const status = yield* statusOf(cri, known);
    if (status?.image === image.reference && (!running || status.state === "RUNNING")) return known;
  }
  return undefined;
}

export function* remove(io: ShellIo, cri: CriClient, args: readonly string[]): Task<number> {
  const given = goFlags(args, "all,a force,f ignore,i no-prune platform=");
  reportUnused(io, given, "all force");
  const isForced = given.has("force");
  let code = 0;
  const names = given.has("all") ? imagesOn(io.process.host).map(({ reference }) => reference) : given.rest;
  for (const name of names) {
    const image = imageNamed(io.process.host, name);
    if (image === undefined) {
      code = unknown(io, name);
      continue;
    }
    const user = yield* userOf(io.process.host, cri, image, isForced);
    if (user !== undefined) {
      io.err(
        `Error response from daemon: conflict: unable to delete ${name} ` +
          `(${isForced ? "cannot" : "must"} be forced) - ` +
          `container ${user.shown.slice(0, 12)} is using its referenced image ${shortId(image)}\n`,
      );
      code = 1;
      continue;
    }
    yield* cri.call("RemoveImage", { image: image.reference });
    io.out(`Untagged: ${shortName(image.reference)}\n`);
  }
  return code;
}

/** @returns the image or an error message */
export function* pulled(io: ShellIo, cri: CriClient, name: string): Task<ImageRecord | string> {
  if (isLocal(io, name)) {
    const found = yield* requestLocalManifest(io, name);
    if (typeof found === "string") return found;
    if (!isImage(found.manifest)) return "manifest invalid";
    const image = { ...found.manifest, reference: parseImageReference(name)?.full ?? name };
    loadImage(io.process.host, image);
    return image;
  }
  const image = yield* cri.call("PullImage", { image: name, podUid: "" });
  if (image.ok) return image.value;
  if (image.error.lacksScope !== true) return image.error.message.replace(/^.*?: (?=failed to resolve)/, "");
  const repository = shortName(repositoryAndTag(name)[0]);
  return `pull access denied for ${repository}, repository does not exist or may require 'docker login'`;
}

/** The image that `pull` or `push` names. */
function nameIn(io: ShellIo, args: readonly string[]): string {
  const given = goFlags(args, PULL_PUSH_FLAGS);
  reportUnused(io, given);
  return given.rest[0] ?? "";
}

export function* pull(io: ShellIo, cri: CriClient, args: readonly string[]): Task<number> {
  const name = nameIn(io, args);
  const image = yield* pulled(io, cri, name);
  if (typeof image === "string") {
    io.err(`Error response from daemon: ${image}\n`);
    return 1;
  }
  io.out(`Digest: ${digestOf(image)}\n`);
  io.out(`Status: Downloaded newer image for ${shortName(image.reference)}\n${image.reference}\n`);
  return 0;
}

/** Pushing requires a login, except to a local registry, which does its own authentication. */
export function* push(io: ShellIo, args: readonly string[]): Task<number> {
  const name = nameIn(io, args);
  const { host } = io.process;
  const image = imageNamed(host, name);
  if (image === undefined) return unknown(io, name);
  if ([name, image.reference].some((one) => one.includes("@")))
    return io.printError("cannot push a digest reference");
  const [repository, tag] = repositoryAndTag(image.reference);
  const registry = repository.slice(0, repository.indexOf("/"));
  io.out(`The push refers to repository [${repository}]\n`);
  yield 2 * SECOND;
  const isOwn = isLocal(io, image.reference);
  const answer = isOwn ? yield* requestLocalManifest(io, image.reference, image) : undefined;
  if (typeof answer === "string") {
    io.err(`${answer}\n`);
    return 1;
  }
  // Registries with an explicit port are assumed to be lab registries without authentication.
  const isOpen = isOwn || registry === "ttl.sh" || /:\d+$/.test(registry);
  if (!isOpen && (repository.startsWith("docker.io/library/") || loginAt(io, registry) === undefined)) {
    io.err("denied: requested access to the resource is denied\n");
    return 1;
  }
  // On a node, a loopback name would refer to the node itself.
  if (!isLoopback(image.reference)) pushImage(host.kernel, image);
  io.out(`${tag}: digest: ${digestOf(image)} size: 1234\n`);
  return 0;
}

export function* login(io: ShellIo, args: readonly string[]): Task<number> {
  const given = goFlags(args, LOGIN_FLAGS);
  reportUnused(io, given, "username password password-stdin");
  const registry = given.rest[0] ?? "docker.io";
  let user = given.value("username");
  if (user === undefined) {
    io.out("Username: ");
    user = (yield* io.input.line()) ?? "";
  }
  let password = given.value("password");
  if (password === undefined) {
    if (!given.has("password-stdin")) io.out("Password: ");
    password = (yield* io.input.line()) ?? "";
  }
  if (user === "") {
    io.err("Error: Non-null Username required\n");
    return 1;
  }
  const auth = credentials(`${user}:${password}`);
  const why = isLocal(io, `${registry}/-`) ? yield* refusalAt(io, registry, auth) : undefined;
  if (why !== undefined) {
    io.err(`Error response from daemon: ${why}\n`);
    return 1;
  }
  keepLogin(io, registry, auth);
  io.out("Login Succeeded\n");
  return 0;
}

export function save(io: ShellIo, args: readonly string[]): number {
  const given = goFlags(
    args,
    "compress format= multi-image-archive,m output,o= platform= quiet,q uncompressed",
  );
  reportUnused(io, given, "output quiet");
  const images = given.rest.map((name) => imageNamed(io.process.host, name));
  const missing = images.indexOf(undefined);
  if (missing >= 0) return unknown(io, given.rest[missing] ?? "");
  const path = given.value("output");
  if (path === undefined && io.isTerminal) {
    io.err("cowardly refusing to save to a terminal. Use the -o flag or redirect\n");
    return 1;
  }
  saveImages(io, path, images.filter(isImage));
  return 0;
}

export function load(io: ShellIo, args: readonly string[]): number {
  const given = goFlags(args, "input,i= platform= quiet,q");
  reportUnused(io, given, "input quiet");
  const path = given.value("input") ?? "";
  const archive = io.files.read(resolvePath(io.cwd, path));
  const images = imagesIn(archive ?? "");
  if (images.length === 0) {
    io.err(archive === undefined ? `open ${path}: no such file or directory\n` : "invalid tar header\n");
    return 1;
  }
  for (const image of images) {
    loadImage(io.process.host, image);
    io.out(`Loaded image: ${shortName(image.reference)}\n`);
  }
  return 0;
}

/** `kind load docker-image` and `minikube image load`: copy images directly to every node. */
export function loadOnNodes(io: ShellIo, names: readonly string[]): number {
  const { host, kernel } = io.process;
  for (const name of names) {
    const image = imageNamed(host, name);
    if (image === undefined) {
      io.err(`ERROR: image: "${name}" not present locally\n`);
      return 1;
    }
    for (const node of kernel.network.hosts.values())
      if (node !== host && node.powered && node.units.includes("containerd")) loadImage(node, image);
  }
  return 0;
}

/** An image's run settings, with a container's overrides applied. */
export function settingsOf(image: Image | undefined, told?: ContainerConfig): object {
  const given = (told?.env ?? []).map(({ name, value }) => [name, value] as const);
  const variables = new Map([["PATH", PATH], ...Object.entries(image?.env ?? {}), ...given]);
  const [hasOwn, hasArguments] = [told?.command, told?.args].map(
    (words) => words !== undefined && words.length > 0,
  );
  return {
    User: String(told?.user?.uid ?? image?.user ?? ""),
    ExposedPorts: Object.fromEntries((image?.exposes ?? []).map((port) => [`${port}/tcp`, {}])),
    Env: Array.from(variables, (pair) => pair.join("=")),
    Entrypoint: (hasOwn === true ? told?.command : image?.entrypoint) ?? null,
    Cmd: (hasOwn === true || hasArguments === true ? told?.args : image?.cmd) ?? null,
    Labels: image?.labels ?? {},
    WorkingDir: told?.workingDir ?? image?.folder ?? "",
  };
}

export const inspected = (io: Pick<ShellIo, "process">, image: ImageRecord): object => ({
  Id: `sha256:${image.id.replace(/^.*sha256:/, "")}`,
  RepoTags: image.reference.includes("@") ? [] : [shortName(image.reference)],
  RepoDigests: [shortName(repoDigestOf(image))],
  Config: settingsOf(
    imageOf({ ...image, image: image.reference, buildScope: buildScopeOf(io.process.kernel) }),
  ),
  Size: image.size,
  Architecture: "amd64",
  Os: "linux",
  RootFS: { Type: "layers", Layers: image.layers },
});
