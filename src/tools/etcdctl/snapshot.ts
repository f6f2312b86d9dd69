/** The `snapshot save` and `snapshot status` commands. */
import { FNV_START, mixText } from "../../shared/encoding/hash";
import type { StateImage } from "../../kubernetes/etcd/state-machine";
import type { Task } from "../../machine/kernel/task";
import { CommandFailure, EXIT } from "./failure";
import { formatOf, table, valueText } from "./print";
import type { Session } from "./session";

/** The contents of a snapshot file. Like a real snapshot, it is not a text file. */
interface SnapshotFile {
  readonly format: "etcd snapshot";
  readonly image: StateImage;
  /** The size in bytes, shown in directory listings. */
  readonly size: number;
}

/** Serializes a snapshot to compute its hash and size. */
const textOf = ({ store }: StateImage): string =>
  JSON.stringify(store.versions.map(({ value, ...kv }) => ({ ...kv, value: valueText(value) })));

export const pathOf = (session: Session, name: string): string =>
  name.startsWith("/") ? name : `${session.io.cwd === "/" ? "" : session.io.cwd}/${name}`;

/** Saves a full snapshot from one member. */
export function* save(session: Session, words: readonly string[]): Task<number> {
  const [name] = words;
  if (name === undefined || words.length > 1)
    throw new CommandFailure("snapshot save expects one argument", EXIT.badArguments);
  if (session.endpoints.length > 1)
    throw new CommandFailure(
      "snapshot must be requested to one selected node, not multiple " +
        `[${session.endpoints.map((e) => e.name).join(" ")}]`,
      EXIT.badArguments,
    );
  const { endpoint } = yield* session.reach("Maintenance/Snapshot");
  const response = yield* endpoint.client.snapshot({ timeout: session.timeout });
  const { image } = session.need(response, endpoint, "Maintenance/Snapshot");
  const file: SnapshotFile = { format: "etcd snapshot", image, size: textOf(image).length };
  session.io.files.put(pathOf(session, name), file);
  session.io.out(`Snapshot saved at ${name}\nServer version 3.6.0\n`);
  return 0;
}

/** Reads a snapshot file; `verb` is the system call named in errors. */
export function readSnapshot(session: Session, name: string, verb: "stat" | "open"): SnapshotFile {
  const { files } = session.io;
  const path = pathOf(session, name);
  const content = files.content(path);
  if (content === undefined && files.list(path) !== undefined)
    throw new CommandFailure(`read ${name}: is a directory`);
  if (content === undefined) throw new CommandFailure(`${verb} ${name}: no such file or directory`);
  if (Object(content).format === "etcd snapshot") return content as SnapshotFile;
  throw new CommandFailure(
    verb === "stat" ? "invalid database" : "snapshot missing hash but --skip-hash-check=false",
  );
}

export function* status(session: Session, words: readonly string[]): Task<number> {
  const [name] = words;
  if (name === undefined || words.length > 1)
    throw new CommandFailure("snapshot status requires exactly one argument", EXIT.badArguments);
  const { image } = readSnapshot(session, name, "stat");
  const { store } = image;
  const text = textOf(image);
  const row = [
    (mixText(FNV_START, text) >>> 0).toString(16),
    String(store.revision),
    String(store.versions.length),
    `${Math.ceil(text.length / 1000)} kB`,
  ];
  const format = formatOf(session.flags);
  const head = ["hash", "revision", "total keys", "total size"];
  if (format === "json") {
    const [hash = "0"] = row;
    const shown = {
      hash: Number.parseInt(hash, 16),
      revision: store.revision,
      totalKey: store.versions.length,
    };
    session.io.out(`${JSON.stringify({ ...shown, totalSize: text.length })}\n`);
  } else session.io.out(format === "table" ? table(head, [row]) : `${row.join(", ")}\n`);
  return 0;
}
