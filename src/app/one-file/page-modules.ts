/** Loads the page's chunks as blob modules, and its styles as elements. */
import { nameOf } from "./archive";

export class PageModules {
  readonly #read: (name: string) => Promise<string>;
  readonly #addresses = new Map<string, Promise<string>>();
  readonly #styles = new Map<string, Promise<unknown>>();

  constructor(read: (name: string) => Promise<string>) {
    this.#read = read;
  }

  /** Replaces `import()`. */
  async import(path: string): Promise<unknown> {
    const [address] = await Promise.all([this.#addressOf(nameOf(path)), ...this.#styles.values()]);
    return import(/* @vite-ignore */ address);
  }

  /** Adds the styles among the dependencies of an import. @returns what remains for Vite to preload */
  preload(paths: readonly string[]): [] {
    for (const path of paths)
      if (path.endsWith(".css") && !this.#styles.has(nameOf(path)))
        void this.fillStyle(document.head.appendChild(document.createElement("style")), path);
    return [];
  }

  fillStyle(style: HTMLStyleElement, path: string): Promise<unknown> {
    const filled = this.#read(nameOf(path)).then((css) => (style.textContent = css));
    this.#styles.set(nameOf(path), filled);
    return filled;
  }

  #addressOf(name: string): Promise<string> {
    const address = this.#addresses.get(name) ?? this.#link(name);
    this.#addresses.set(name, address);
    return address;
  }

  /** A chunk is stored as its code, alternating with the names of its static imports. */
  async #link(name: string): Promise<string> {
    const parts: readonly string[] = JSON.parse(await this.#read(name));
    const code = await Promise.all(
      parts.map(async (part, at) => (at % 2 === 0 ? part : this.#addressOf(part))),
    );
    return URL.createObjectURL(new Blob(code, { type: "text/javascript" }));
  }
}
