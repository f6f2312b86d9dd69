/** A build stage. */
import type { Kernel } from "../kit/kernel";
import { imageOf, keepBuilt, standInRecord, textsOf, type Image, type ImageRecord } from "../kit/runtime";
import { longHash, parseImageReference } from "../kit/shared";
import { filesIn, programsIn, withLinkedSite } from "./packages";

/** An unmodeled image, whose stand-in is used for all unknown programs. */
const STRANGE = "docker.io/somebody/something:latest";
const MIB = 1024 * 1024;

const ROOT = "root:x:0:0:root:/root:/bin/sh\n";
const FIRST_USER = 1000;

const EMPTY: Image = { base: [], size: 0, tools: "none" };

/** Options of `useradd` and similar commands that take a value. */
const VALUED = /^(?:-[cdgGhsu]|--(?:comment|gecos|gid|groups|home|home-dir|ingroup|shell|uid))$/;

/** Extracts the account name and its numeric ID from the arguments. */
function accountIn(args: readonly string[], option: RegExp): readonly [string, string | undefined] {
  const name = args.find((arg, i) => !arg.startsWith("-") && !VALUED.test(args[i - 1] ?? ""));
  return [name ?? "", args.find((arg, i) => /^\d+$/.test(arg) && option.test(args[i - 1] ?? ""))];
}

export class Stage {
  /** The argument of `FROM`. */
  readonly from: string;
  readonly #base: Image;
  /** File contents, including those inherited from the base image. */
  files: Readonly<Record<string, string>>;
  /** Paths of the executable files. */
  scripts: ReadonlySet<string>;
  folder: string;
  env: ReadonlyMap<string, string>;
  /** Build-time variables (`ARG`). */
  args: ReadonlyMap<string, string> = new Map();
  entrypoint: readonly string[] | undefined;
  cmd: readonly string[] | undefined;
  /** True if this stage set `CMD` rather than inheriting it. */
  hasOwnCmd = false;
  user: string | undefined;
  exposes: readonly number[];
  labels: Readonly<Record<string, string>>;
  /** Whether the stage contains unmodeled programs. */
  isStrange = false;
  /** Programs installed on top of the base image. */
  installed: readonly string[] = [];

  constructor(from: string, base: Image = EMPTY) {
    this.from = from;
    this.#base = base;
    this.files = textsOf(base);
    this.scripts = new Set(base.scripts);
    this.folder = base.folder ?? "/";
    this.env = new Map(Object.entries(base.env ?? {}));
    this.entrypoint = base.entrypoint;
    this.cmd = base.cmd;
    this.user = base.user;
    this.exposes = base.exposes ?? [];
    this.labels = base.labels ?? {};
  }

  /** Creates a stage based on this one. */
  next(): Stage {
    const stage = new Stage(this.from, this.#image());
    stage.isStrange = this.isStrange;
    stage.installed = this.installed;
    stage.args = this.args;
    return stage;
  }

  /** Installs a package's programs. */
  install(name: string): void {
    this.installed = [...this.installed, ...programsIn(name)];
    this.files = { ...filesIn(name, this.#isAlpine), ...this.files };
  }

  /** Adds a user from the arguments of `useradd` or `adduser`. */
  addUser(args: readonly string[]): void {
    const [name, wanted] = accountIn(args, /^(?:-u|--uid)$/);
    const group = args.find((_, i) => /^(?:-g|-G|--gid|--ingroup)$/.test(args[i - 1] ?? ""));
    const gid = /^\d+$/.test(group ?? "") ? group : this.#add("/etc/group", group || name, undefined);
    this.#add("/etc/passwd", name, wanted, `${gid}::/home/${name}:/bin/sh`);
  }

  /** Adds a group from the arguments of `groupadd` or `addgroup`. */
  addGroup(args: readonly string[]): void {
    this.#add("/etc/group", ...accountIn(args, /^(?:-g|--gid)$/));
  }

  /** Adds a passwd or group entry unless it exists. @returns its numeric ID */
  #add(path: string, name: string, wanted: string | undefined, rest = ""): string {
    const text = this.files[path] ?? (path === "/etc/passwd" ? ROOT : "root:x:0:\n");
    const lines = text.split("\n").map((line) => line.split(":"));
    const known = lines.find(([one]) => one === name)?.[2];
    const taken = lines.map((line) => Number(line[2] ?? 0)).filter((n) => n < 60_000);
    const id = known ?? wanted ?? String(1 + Math.max(FIRST_USER - 1, ...taken));
    if (known === undefined) this.files = { ...this.files, [path]: `${text}${name}:x:${id}:${rest}\n` };
    return id;
  }

  get #isAlpine(): boolean {
    return this.#base.tools.startsWith("alpine");
  }

  hasFolder(path: string): boolean {
    return path === this.folder || Object.keys(this.files).some((name) => name.startsWith(`${path}/`));
  }

  #image(): Image {
    const { entrypoint, cmd, user, exposes, labels, folder, files, env } = this;
    const size =
      Object.values(files).reduce((sum, text) => sum + text.length, 0) + (this.isStrange ? 20 * MIB : 0);
    const {
      version: _,
      cmd: _inherited,
      anything = this.isStrange ? imageOf({ image: STRANGE })?.anything : undefined,
      ...base
    } = this.#base;
    return {
      ...base,
      more: [...(base.more ?? []), ...this.installed],
      base: [...base.base, { id: this.from, size: base.size }],
      size,
      files: withLinkedSite(files),
      scripts: [...this.scripts],
      folder,
      exposes,
      labels,
      env: Object.fromEntries(env),
      ...(entrypoint !== undefined && { entrypoint }),
      ...(cmd !== undefined && { cmd }),
      ...(user !== undefined && { user }),
      ...(anything !== undefined && { anything }),
    };
  }

  /** Creates the image record with the specified name. */
  record(name: string, kernel: Kernel): ImageRecord {
    const reference = parseImageReference(name)?.full ?? name;
    const image = this.#image();
    const made = JSON.stringify([this.from, this.isStrange, { ...image, programs: undefined }]);
    const version = /:([\w.-]+)$/.exec(this.from)?.[1] ?? "latest";
    const id = longHash(made, 8);
    const layers = [...image.base, { id, size: image.size }];
    return {
      reference,
      id: `${reference.replace(/:[^/:]*$/, "")}@sha256:${id}`,
      size: layers.reduce((sum, layer) => sum + layer.size, 0),
      layers: layers.map((layer) => layer.id),
      runs: keepBuilt(kernel, image, made, version),
      ...(image.user !== undefined && { user: image.user }),
      ...(image.anything !== undefined && standInRecord(false)),
    };
  }
}
