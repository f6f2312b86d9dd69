import { MIB, DEFAULT_BEHAVIOR, type Behaviour, type Executable, type Image, type Layer } from "./runtime";

/** An image in the catalogue. */
export interface Entry extends Image {
  /** Repositories that hold it, separated by blanks; without a registry: Docker Hub's. */
  readonly names: string;
  /** Its versions, as `versions.ts` reads them. */
  readonly tags: string;
}

const KIB = 1024;

/** Layers that many images begin with. */
export const debian: Layer = { id: "debian:trixie-slim", size: 29 * MIB };
export const alpine: Layer = { id: "alpine:3.22", size: 3686 * KIB };
export const busybox: Layer = { id: "busybox:1.37", size: 2150 * KIB };

/** The default program behavior, with overrides. */
export const behaviorWith = (more: Partial<Behaviour>): Behaviour => ({ ...DEFAULT_BEHAVIOR, ...more });

/** An image's first process, as `tini` and `dumb-init` are: starts what follows `--`. */
export const init: Executable = (call) => call.run(call.words.slice(call.words.indexOf("--") + 1));

/** An image of one program. */
export const runs = (names: string, tags: string, program: string, executable: Executable): Entry => ({
  names,
  tags,
  base: [debian],
  size: 40 * MIB,
  tools: "debian",
  entrypoint: [program],
  programs: { [program]: executable },
});

/** An image of a tool that machines have, too. */
export const toolImage = (names: string, tool: string): Entry => ({
  names,
  tags: "any",
  base: [alpine],
  size: 50 * MIB,
  tools: "alpine",
  more: [tool],
  entrypoint: [tool],
  cmd: [],
});

/** What a product adds to all images without a model: people bring such images for a database's client. */
export type InUnknownImages = Pick<Image, "programs" | "anything">;
