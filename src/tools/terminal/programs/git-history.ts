/** Local git commands. `.git` stores a full snapshot per commit. Remotes are read-only. */
import { compareText } from "../../../shared/text/compare";
import { longHash } from "../../../shared/encoding/hash";
import { isRecord } from "../../../shared/data/record";
import { readJson } from "../../../shared/data/read-json";
import { resolvePath } from "../../../shared/text/path";
import type { Task } from "../../../machine/kernel/task";
import { dateText, unixTime } from "../../../machine/userland/text/dates";
import type { ShellIo } from "../../../machine/userland/shell/shell-io";
import { options, type Options } from "../../../machine/userland/tools/options";

type Files = Readonly<Record<string, string>>;

interface Commit {
  readonly parent: string;
  readonly message: string;
  readonly time: number;
  readonly files: Files;
}

interface Store {
  readonly branch: string;
  readonly branches: Readonly<Record<string, string>>;
  readonly commits: Readonly<Record<string, Commit>>;
  /** The staged files. */
  readonly index: Files;
  readonly origin: string;
}

const EMPTY: Store = { branch: "main", branches: {}, commits: {}, index: {}, origin: "" };
const STORE = ".git/store";
const isStore = (value: unknown): value is Store => isRecord(value) && isRecord(value["commits"]);

const keep = (io: ShellIo, top: string, store: Store): void =>
  io.files.write(`${top}/${STORE}`, JSON.stringify(store));

/** Reads all files in a directory recursively. */
function filesIn(io: ShellIo, top: string, under = ""): Files {
  const found: Record<string, string> = {};
  for (const name of io.files.list(`${top}/${under}`.replace(/\/$/, "")) ?? []) {
    if (under + name === ".git/") continue;
    if (name.endsWith("/")) Object.assign(found, filesIn(io, top, under + name));
    else found[under + name] = io.files.read(`${top}/${under}${name}`) ?? "";
  }
  return found;
}

/** Initializes a repository. For a clone, the existing files become the first commit. */
export function begin(io: ShellIo, top: string, origin: string): void {
  if (origin === "") return keep(io, top, EMPTY);
  const files = filesIn(io, top);
  const id = longHash(origin, 5);
  const commit = { parent: "", message: "Initial commit", time: unixTime(io.process.wallTime), files };
  keep(io, top, { ...EMPTY, branches: { main: id }, commits: { [id]: commit }, index: files, origin });
}

class Repository {
  readonly #io: ShellIo;
  readonly #top: string;
  #store: Store;

  constructor(io: ShellIo, top: string, store: Store) {
    this.#io = io;
    this.#top = top;
    this.#store = store;
  }

  get #head(): string {
    return this.#store.branches[this.#store.branch] ?? "";
  }

  #change(part: Partial<Store>): void {
    this.#store = { ...this.#store, ...part };
    keep(this.#io, this.#top, this.#store);
  }

  /** Lists the paths that differ between two snapshots, with their status. */
  #changes(from: Files, to: Files): readonly (readonly [string, "new file" | "modified" | "deleted"])[] {
    const names = [...new Set([...Object.keys(from), ...Object.keys(to)])].sort(compareText);
    return names
      .filter((name) => from[name] !== to[name])
      .map((name) => [
        name,
        from[name] === undefined ? "new file" : to[name] === undefined ? "deleted" : "modified",
      ]);
  }

  status(opts: Options): number {
    const { branch, index, commits } = this.#store;
    const now = filesIn(this.#io, this.#top);
    const staged = this.#changes(commits[this.#head]?.files ?? {}, index);
    const all = this.#changes(index, now);
    const [open, untracked] = [
      all.filter(([, how]) => how !== "new file"),
      all.filter(([, how]) => how === "new file"),
    ];
    if (opts.has("s")) {
      const letters = { "new file": "A", modified: "M", deleted: "D" };
      for (const [name, how] of staged) this.#io.out(`${letters[how]}  ${name}\n`);
      for (const [name, how] of open) this.#io.out(` ${letters[how]} ${name}\n`);
      for (const [name] of untracked) this.#io.out(`?? ${name}\n`);
      return 0;
    }
    const rows = (list: typeof all): string =>
      list.map(([name, how]) => `\t${`${how}:`.padEnd(12)}${name}\n`).join("");
    this.#io.out(`On branch ${branch}\n${this.#head === "" ? "\nNo commits yet\n" : ""}`);
    if (staged.length > 0) this.#io.out(`\nChanges to be committed:\n${rows(staged)}`);
    if (open.length > 0) this.#io.out(`\nChanges not staged for commit:\n${rows(open)}`);
    if (untracked.length > 0)
      this.#io.out(`\nUntracked files:\n${untracked.map(([name]) => `\t${name}\n`).join("")}`);
    if (staged.length === 0 && all.length === 0) this.#io.out("nothing to commit, working tree clean\n");
    return 0;
  }

  add(opts: Options): number {
    const now = filesIn(this.#io, this.#top);
    const prefix = this.#io.cwd.slice(this.#top.length + 1);
    const names = opts.has("A") || opts.rest.includes(".") ? [""] : opts.rest;
    const index: Record<string, string> = { ...this.#store.index };
    for (const name of names) {
      const path = resolvePath(`/${prefix}`, name).slice(1);
      const matchesPath = (file: string): boolean =>
        path === "" || file === path || file.startsWith(`${path}/`);
      if (![...Object.keys(now), ...Object.keys(index)].some(matchesPath))
        return this.#io.printError(`fatal: pathspec '${name}' did not match any files`, 128);
      for (const file of Object.keys(index)) if (matchesPath(file)) delete index[file];
      for (const [file, text] of Object.entries(now)) if (matchesPath(file)) index[file] = text;
    }
    this.#change({ index });
    return 0;
  }

  commit(opts: Options): number {
    const { branch, branches, commits, index } = this.#store;
    const now = filesIn(this.#io, this.#top);
    const known = Object.entries(now).filter(([name]) => index[name] !== undefined);
    const files = opts.has("a") ? Object.fromEntries(known) : index;
    const changes = this.#changes(commits[this.#head]?.files ?? {}, files);
    if (changes.length === 0) return this.status(opts) + 1;
    const time = unixTime(this.#io.process.wallTime);
    const message = opts.value("m") ?? "";
    if (message === "") return this.#io.printError("Aborting commit due to empty commit message.", 1);
    const commit: Commit = { parent: this.#head, message, time, files };
    const id = longHash(JSON.stringify(commit), 5).slice(0, 40);
    const root = this.#head === "" ? " (root-commit)" : "";
    const count = `${changes.length} file${changes.length === 1 ? "" : "s"} changed`;
    this.#change({
      branches: { ...branches, [branch]: id },
      commits: { ...commits, [id]: commit },
      index: files,
    });
    this.#io.out(`[${branch}${root} ${id.slice(0, 7)}] ${message.split("\n")[0]}\n ${count}\n`);
    return 0;
  }

  log(opts: Options): number {
    const { commits, branch } = this.#store;
    if (this.#head === "")
      return this.#io.printError(`fatal: your current branch '${branch}' does not have any commits yet`, 128);
    let left = Number(opts.value("n") ?? Infinity);
    for (let id = this.#head; id !== "" && left > 0; left--) {
      const { message = "", time = 0, parent = "" } = commits[id] ?? {};
      const mark = id === this.#head ? ` (HEAD -> ${branch})` : "";
      this.#io.out(
        opts.has("o")
          ? `${id.slice(0, 7)}${mark} ${message.split("\n")[0]}\n`
          : `commit ${id}${mark}\nAuthor: ${this.#author()}\nDate:   ${dateText(time)}\n\n    ${message}\n\n`,
      );
      id = parent;
    }
    return 0;
  }

  #author(): string {
    const text = this.#io.files.read("/root/.gitconfig") ?? "";
    const of = (key: string, fallback: string): string =>
      new RegExp(`^user\\.${key}=(.*)$`, "m").exec(text)?.[1] ?? fallback;
    return `${of("name", "root")} <${of("email", "root@workstation")}>`;
  }

  branch(opts: Options): number {
    const { branches, branch } = this.#store;
    const [name] = opts.rest;
    if (opts.has("M") && name !== undefined) {
      const { [branch]: head = "", ...others } = branches;
      this.#change({ branch: name, branches: head === "" ? others : { ...others, [name]: head } });
    } else if (name !== undefined) this.#change({ branches: { ...branches, [name]: this.#head } });
    else
      for (const one of Object.keys(branches).sort(compareText))
        this.#io.out(`${one === branch ? "*" : " "} ${one}\n`);
    return 0;
  }

  /** Switches branches, creates a branch, or restores files. */
  checkout(opts: Options): number {
    const { branches, commits, index, origin } = this.#store;
    const fresh = opts.value("b") ?? opts.value("c");
    const name = fresh ?? opts.rest.find((word) => word !== "--") ?? "";
    if (fresh !== undefined) {
      this.#change({
        branch: fresh,
        branches: { ...branches, ...(this.#head !== "" && { [fresh]: this.#head }) },
      });
      this.#io.err(`Switched to a new branch '${fresh}'\n`);
      return 0;
    }
    const file = index[name];
    if (branches[name] === undefined && file !== undefined) {
      this.#io.files.write(`${this.#top}/${name}`, file);
      this.#io.err("Updated 1 path from the index\n");
      return 0;
    }
    const id = branches[name] ?? Object.keys(commits).find((one) => name.length > 3 && one.startsWith(name));
    if (id === undefined && origin === "")
      return this.#io.printError(`error: pathspec '${name}' did not match any file(s) known to git`, 1);
    // A clone has a single snapshot, which is used for all remote revisions.
    const files = commits[id ?? this.#head]?.files ?? {};
    for (const old of Object.keys(index))
      if (files[old] === undefined) this.#io.files.remove(`${this.#top}/${old}`);
    for (const [path, text] of Object.entries(files)) this.#io.files.write(`${this.#top}/${path}`, text);
    this.#change({ branch: name, branches: { ...branches, [name]: id ?? this.#head }, index: files });
    this.#io.err(`Switched to branch '${name}'\n`);
    return 0;
  }

  *diff(): Task<number> {
    const now = filesIn(this.#io, this.#top);
    for (const [name, how] of this.#changes(this.#store.index, now)) {
      if (how === "new file") continue;
      this.#io.out(`diff --git a/${name} b/${name}\n`);
      this.#io.files.write("/tmp/.git-old", this.#store.index[name] ?? "");
      this.#io.files.write("/tmp/.git-new", now[name] ?? "");
      const named = name.replaceAll(/[^\w./ -]/g, "");
      const heads = `sed "1s#.*#--- a/${named}#; 2s#.*#+++ b/${named}#"`;
      yield* this.#io.runLine(`diff -u /tmp/.git-old /tmp/.git-new | ${heads}`);
    }
    return 0;
  }

  /** Handles commands that involve a remote. Remotes can be configured, but are read-only. */
  remote(verb: string, opts: Options): number {
    const { origin } = this.#store;
    const [more, , address] = opts.rest;
    if (verb === "remote" && more === "add") this.#change({ origin: address ?? "" });
    else if (verb === "remote" && origin !== "")
      this.#io.out(opts.has("v") ? `origin\t${origin} (fetch)\norigin\t${origin} (push)\n` : "origin\n");
    else if (verb === "pull") this.#io.out("Already up to date.\n");
    else if (verb === "push")
      return this.#io.printError(
        origin === ""
          ? "fatal: No configured push destination."
          : `fatal: unable to access '${origin}': the simulated GitHub is read-only`,
        128,
      );
    return 0;
  }
}

function configure(io: ShellIo, args: readonly string[]): number {
  const [key = "", value] = args.filter((arg) => !arg.startsWith("-"));
  const path = "/root/.gitconfig";
  const lines = (io.files.read(path) ?? "").split("\n").filter((line) => line !== "");
  const rest = lines.filter((line) => !line.startsWith(`${key}=`));
  if (value !== undefined) io.files.write(path, `${[...rest, `${key}=${value}`].join("\n")}\n`);
  else
    io.out(
      (key === "" ? lines : lines.filter((line) => !rest.includes(line)))
        .map((line) => `${key === "" ? line : line.slice(key.length + 1)}\n`)
        .join(""),
    );
  return 0;
}

export function* inFolder(io: ShellIo, verb: string, args: readonly string[]): Task<number> {
  if (verb === "config") return configure(io, args);
  if (verb === "init") {
    const top = resolvePath(io.cwd, args.find((arg) => !arg.startsWith("-")) ?? ".");
    begin(io, top, "");
    io.out(`Initialized empty Git repository in ${top}/.git/\n`);
    return 0;
  }
  let top = io.cwd;
  while (top !== "" && !io.files.isFile(`${top}/${STORE}`)) top = top.slice(0, top.lastIndexOf("/"));
  const store = readJson(io.files.read(`${top}/${STORE}`) ?? "");
  if (!isStore(store))
    return io.printError("fatal: not a git repository (or any of the parent directories): .git", 128);
  const long = {
    message: "m",
    all: "a",
    oneline: "o",
    short: "s",
    verbose: "v",
    quiet: "q",
    "set-upstream": "u",
  };
  const [flags, values] = verb === "log" ? ["opq", "n"] : ["asvquAMfo", "mbcn"];
  const opts = options(args, { flags, values, long, number: "n" });
  const it = new Repository(io, top, store);
  switch (verb) {
    case "status":
      return it.status(opts);
    case "add":
      return it.add(opts);
    case "commit":
      return it.commit(opts);
    case "log":
      return it.log(opts);
    case "branch":
      return it.branch(opts);
    case "checkout":
    case "switch":
      return it.checkout(opts);
    case "diff":
      return yield* it.diff();
    case "remote":
    case "fetch":
    case "pull":
    case "push":
      return it.remote(verb, opts);
    default:
      return io.printError(
        `git: '${verb}' is not a git command that Kubarium supports. See 'git status', 'git log'.`,
      );
  }
}
