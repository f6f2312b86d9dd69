/** ctr: containerd's client. Kubernetes containers are in the `k8s.io` namespace. */
import { bytesOfText, textOfBytes } from "../../../../shared/encoding/bytes-text";
import { tryGoFlags } from "../../../../shared/programs/go-flags";
import { resolvePath } from "../../../../shared/text/path";
import type { Host } from "../../../../machine/kernel/host";
import type { Task } from "../../../../machine/kernel/task";
import { SECOND } from "../../../../machine/kernel/time";
import { CriClient, criErrorText } from "../../../../kubernetes/node/runtime/cri/client";
import { pausePid } from "../../../../kubernetes/node/runtime/cri/pause";
import type { ImageRecord } from "../../../../kubernetes/node/runtime/cri/types";
import { inColumns } from "../../../../machine/userland/text/columns";
import type { ShellIo } from "../../../../machine/userland/shell/shell-io";
import { reportToolError } from "../../../../machine/userland/tools/inputs";
import { gzipped } from "../../files";
import { RUNTIME } from "./records";

const NAMESPACE = "k8s.io";
const KNOWN = "namespaces ls, containers ls, tasks ls, images ls, and images pull and import with -n k8s.io";

/** Imports the images in an archive into a machine's image store. */
type Load = (host: Host, archive: string) => readonly ImageRecord[];

/** @param path a `docker save` archive, optionally gzipped, or `-` for stdin */
function* importImages(io: ShellIo, path: string, load: Load): Task<number> {
  if (path === "") return reportToolError(io, "please provide a file to import");
  const { process } = io;
  const start = process.now;
  const there = yield* new CriClient(process).call("ListImages", {});
  if (!there.ok) return reportToolError(io, criErrorText(there.error));
  const text = path === "-" ? yield* io.input.rest(false) : io.files.read(resolvePath(io.cwd, path));
  if (text === undefined) return reportToolError(io, `open ${path}: no such file or directory`);
  const archive = gzipped.get().unpack(bytesOfText(text));
  const images = typeof archive === "string" ? [] : load(process.host, textOfBytes(archive));
  if (images.length === 0) return reportToolError(io, "unrecognized image format");
  for (const image of images) {
    io.out(`${image.reference.padEnd(40)}\tsaved\n`);
    io.out(`application/vnd.oci.image.manifest.v1+json ${image.id.replace(/^.*@/, "")}\n`);
  }
  io.out(`Importing\telapsed: ${((process.now - start) / SECOND).toFixed(1)} s\ttotal:   0.0 B\t(0.0 B/s)\n`);
  return 0;
}

/** @param pause the sandbox image */
export function* ctr(io: ShellIo, pause: string, load: Load): Task<number> {
  const flags = tryGoFlags(io.args, "namespace,n= quiet,q address,a= all-platforms snapshotter= version,v", {
    oneDash: true,
  });
  const [noun = "", verb = "", name = ""] = flags.rest;
  if (noun === "version" || flags.has("version")) return yield* io.run(["containerd", "--version"]);
  const isOurs = (flags.value("namespace") ?? io.env.get("CONTAINERD_NAMESPACE")) === NAMESPACE;
  const isImages = /^(?:i|images?)$/.test(noun);
  if (isImages && verb === "pull" && isOurs && !io.args.some((arg) => /^--?h(?:elp)?$/.test(arg)))
    return yield* io.run(["crictl", "pull", name]);
  if (isImages && verb === "import" && isOurs && flags.problem === undefined)
    return yield* importImages(io, name, load);
  if (flags.problem !== undefined || !/^(?:ls|list)$/.test(verb))
    return reportToolError(io, flags.problem ?? `Kubarium supports only ${KNOWN}`);
  const cri = new CriClient(io.process);
  const [containers, images] = [yield* cri.call("ContainerDetails", {}), yield* cri.call("ListImages", {})];
  if (!containers.ok) return reportToolError(io, criErrorText(containers.error));
  if (!images.ok) return reportToolError(io, criErrorText(images.error));
  const pods = yield* cri.call("ListPodSandbox", { podUids: undefined });
  if (!pods.ok) return reportToolError(io, criErrorText(pods.error));
  // containerd lists sandboxes as ordinary containers.
  const all = [
    ...pods.value
      .flatMap(({ sandboxes }) => sandboxes)
      .map(({ id, state }) => ({ id, image: pause, pid: state === "READY" ? pausePid(id) : 0 })),
    ...containers.value.map(({ id, config, pid }) => ({ id, image: config.image, pid })),
  ];
  const print = (head: string, rows: readonly (readonly string[])[], isSeen = isOurs): number => {
    const seen = isSeen ? rows : [];
    io.out(
      flags.has("quiet")
        ? seen.map(([first]) => `${first}\n`).join("")
        : inColumns([head.split(" "), ...seen], 4),
    );
    return 0;
  };
  if (/^(?:ns|namespaces?)$/.test(noun)) return print("NAME LABELS", [[NAMESPACE, ""]], true);
  if (isImages) {
    const rows = images.value.map(({ reference, id, size }) => [
      reference,
      id.replace(/^.*@/, ""),
      `${(size / 1_048_576).toFixed(1)} MiB`,
    ]);
    return print("REF DIGEST SIZE", rows);
  }
  if (/^(?:c|containers?)$/.test(noun)) {
    const rows = all.map(({ id, image }) => [id, image, RUNTIME]);
    return print("CONTAINER IMAGE RUNTIME", rows);
  }
  if (!/^(?:t|tasks?)$/.test(noun)) return reportToolError(io, `Kubarium supports only ${KNOWN}`);
  const rows = all.flatMap(({ id, pid }) => (pid === 0 ? [] : [[id, String(pid), "RUNNING"]]));
  return print("TASK PID STATUS", rows);
}
