/** Extracts files from archives, including nested ones. */
import { gunzip, inflate, type Gunzipped } from "../../shared/gunzip";
import { unpackTar } from "../../shared/tar";
import { Unreadable, type Problem } from "./problem";
import { formOf } from "./text";
import { crc32, readZip, type ZipEntry } from "./zip";

/** Limit for an archive and all archives in it, which must fit in a page's memory. */
const BUDGET = 1024 * 1024 * 1024;
/** Charged per entry, so that millions of empty entries also exceed the limit. */
const PER_ENTRY = 1024;
const DEEPEST = 4;

const UNPACK_IT = "unpack it first, then take the folder";
const TOO_LARGE = `more than 1 GB when it is unpacked: ${UNPACK_IT}`;

export interface Unpacked {
  readonly path: string;
  readonly bytes: Uint8Array;
}

export interface Contents {
  readonly files: readonly Unpacked[];
  /** Entries that could not be unpacked. Other files are unaffected. */
  readonly problems: readonly Problem[];
}

type IsUseful = (path: string) => boolean;

/**
 * Returns an archive's files, or the file itself if it is no archive. `isUseful` filters by name.
 * @throws `Unreadable` if they exceed `budget` bytes
 */
export function unpacked(file: Unpacked, isUseful: IsUseful, budget = BUDGET): Contents {
  const unpacker = new Unpacker(isUseful, budget);
  unpacker.open(file, 0);
  return unpacker;
}

class Unpacker implements Contents {
  readonly files: Unpacked[] = [];
  readonly problems: Problem[] = [];
  readonly #isUseful: IsUseful;
  #left: number;

  constructor(isUseful: IsUseful, budget: number) {
    this.#isUseful = isUseful;
    this.#left = budget;
  }

  open(file: Unpacked, depth: number): void {
    const form = formOf(file.bytes);
    if (form === undefined) this.files.push(file);
    if (form === undefined || form === "picture") return;
    if (depth > DEEPEST) this.#lose(file.path, "this is an archive in an archive, too many times");
    else if (form !== "gzip" && form !== "tar" && form !== "zip")
      this.#lose(file.path, `${form} cannot be read here: ${UNPACK_IT}`);
    else if (!this.#each(file, form, (inner) => this.open(inner, depth + 1)))
      this.#lose(file.path, "the end of this archive is missing");
  }

  /** @returns false if the archive is truncated */
  #each({ path, bytes }: Unpacked, form: "gzip" | "tar" | "zip", take: (file: Unpacked) => void): boolean {
    if (form === "gzip") {
      const content = this.#paid(gunzip(bytes, this.#left));
      const isTar = formOf(content.bytes) === "tar";
      take({ path: isTar ? path : path.replace(/\.gz$/i, ""), bytes: content.bytes });
      return content.isWhole;
    }
    if (form === "tar")
      return unpackTar(bytes, ({ name, kind, content }) => {
        if (kind === "file" && this.#isUseful(name)) take({ path: name, bytes: content });
      });
    return readZip(bytes, (entry) => {
      this.#spend(PER_ENTRY);
      if (entry.name.endsWith("/") || !this.#isUseful(entry.name)) return;
      if (entry.isEncrypted) this.#lose(path, `this archive is encrypted: ${UNPACK_IT}`);
      else if (entry.method === undefined)
        this.#lose(path, `this archive is packed in a rare way: ${UNPACK_IT}`);
      else {
        const content = this.#unzipped(entry);
        if (content === undefined) this.#lose(entry.name, `this file is damaged in ${path}`);
        else take({ path: entry.name, bytes: content });
      }
    });
  }

  #unzipped({ packed, method, crc }: ZipEntry): Uint8Array | undefined {
    if (packed === undefined) return undefined;
    const bytes = method === "stored" ? packed : this.#paid(inflate(packed, this.#left)).bytes;
    // Many entries may name the same bytes, and these may unpack to nothing.
    this.#spend(method === "stored" ? packed.length : Math.max(0, packed.length - bytes.length));
    return crc32(bytes) === crc ? bytes : undefined;
  }

  #paid(content: Gunzipped | undefined): Gunzipped {
    if (content === undefined) throw new Unreadable(TOO_LARGE);
    this.#spend(content.bytes.length + PER_ENTRY);
    return content;
  }

  #spend(bytes: number): void {
    this.#left -= bytes;
    if (this.#left < 0) throw new Unreadable(TOO_LARGE);
  }

  #lose(path: string, what: string): void {
    const last = this.problems.at(-1);
    if (last?.path !== path || last.what !== what) this.problems.push({ path, what });
  }
}
