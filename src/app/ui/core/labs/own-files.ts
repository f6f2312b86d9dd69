/** Keeps a teacher's own labs or catalogs in this browser, and finds those that `kubarium.html` carries. */
import { create } from "zustand";
import { deepEqual } from "../../../../shared/data/deep-equal";
import { hex8, twoHashes } from "../../../../shared/encoding/hash";
import { normalizeNewlines } from "../../../../shared/text/newlines";
import { persistenceMessages } from "../../../i18n/persistence";
import type { Problem } from "../../../lessons/format/problem";
import { mayReplace } from "../actions/replace-files";
import { carriedContent } from "../navigation/page-source";
import { trackWork } from "../scheduling/pending-work";
import { requestPersistence } from "../settings/persistent-storage";
import { toast } from "../settings/ui-store";
import { syncFiles, type KeptFile } from "./own-files-database";

export interface OwnFile {
  readonly name: string;
  readonly source: string;
}

const hashOf = (text: string): string => twoHashes(text).map(hex8).join("");

/** A corrected version has the same title, and so keeps the students' work. */
export const ownKeyOf = (title: string): string => `own-${hashOf(title)}`;

export const isOwnKey = (key: string): boolean => /^own-[\da-f]{16}$/.test(key);

type Reader<Loaded> = (file: OwnFile) => Loaded | { readonly problems: readonly Problem[] };

/** The stored files of each list that has been read. */
const useLists = create<Readonly<Record<string, readonly KeptFile[] | undefined>>>()(() => ({}));

const useList = (list: string): readonly KeptFile[] | undefined => useLists((lists) => lists[list]);

export class OwnFiles<Loaded extends { readonly key: string; readonly file?: OwnFile }> {
  /** The stored files, or undefined until they are read. A component that lists files subscribes to it. */
  readonly useStored: () => readonly KeptFile[] | undefined;
  readonly #storageKey: string;
  readonly #isOfKind: (source: string) => boolean;
  readonly #read: Reader<Loaded>;
  /** Also serves a page that can store nothing. */
  readonly #opened = new Map<string, Loaded>();
  readonly #parsedCarried = new WeakMap<object, readonly Loaded[]>();
  /** The newest first. Those whose write failed are tried again with the next. */
  #unsaved: readonly KeptFile[] = [];
  #queue = Promise.resolve();

  constructor(storageKey: string, isOfKind: (source: string) => boolean, read: Reader<Loaded>) {
    this.useStored = useList.bind(undefined, storageKey);
    this.#storageKey = storageKey;
    this.#isOfKind = isOfKind;
    this.#read = read;
    void this.sync();
  }

  /** `load` finds it at once. Resolves when it is stored, or the user was told why it is not. */
  async keep(loaded: Loaded): Promise<void> {
    const { key, file } = loaded;
    if (!file) return;
    this.#opened.set(key, loaded);
    const carried = this.carried().findLast((one) => one.key === key)?.file;
    this.#unsaved = [
      { key, ...file, ...(carried && { replaces: hashOf(carried.source) }) },
      ...this.#unsaved,
    ];
    await this.sync(file.name);
  }

  /**
   * Keeps a dropped or linked file, but asks before a stored text is lost. Afterwards, `load` finds one of the two.
   * @param forStudents gives the text that a link for students holds
   */
  async receive(loaded: Loaded, title: string, forStudents = normalizeNewlines): Promise<void> {
    await this.sync();
    const stored = this.#stored(loaded.key);
    if (!stored?.file || !loaded.file) return this.keep(loaded);
    const [before, after] = [normalizeNewlines(stored.file.source), normalizeNewlines(loaded.file.source)];
    const words = persistenceMessages().ownFile;
    if (before === after || before === forStudents(after)) return this.keep(loaded);
    if (after === forStudents(before)) {
      toast("info", words.hasSolutions, words.hasSolutionsWhy);
      return this.keep(stored);
    }
    // The file has closed the open lab or incident, whose cluster may still be leaving the stage.
    if (await mayReplace([title], { hint: words.replaces, outlastsSession: true })) await this.keep(loaded);
  }

  /** Stores this tab's files, and reads those of other tabs. A fault is reported for the file `name`. Never rejects. */
  sync(name?: string): Promise<void> {
    this.#queue = this.#queue.then(async () => {
      const sent = this.#unsaved;
      const { files, fault } = await syncFiles(
        this.#storageKey,
        sent,
        (file) => this.#valid([file]).length > 0,
      );
      if (!deepEqual(files, useLists.getState()[this.#storageKey]))
        useLists.setState({ [this.#storageKey]: files });
      if (fault === undefined) this.#unsaved = this.#unsaved.filter((file) => !sent.includes(file));
      if (name === undefined) return;
      const { storage, ownFile } = persistenceMessages();
      if (fault === undefined) return void requestPersistence();
      const cause = fault === "other-version" ? ownFile.otherVersion : storage[fault].cause;
      toast("bad", ownFile.notStored(name), `${cause}. ${ownFile.advice}`);
    });
    return trackWork(this.#queue);
  }

  /** Those in this copy of `kubarium.html`. Storing one could replace a version with solutions. */
  carried(): readonly Loaded[] {
    const files = carriedContent()?.carried?.files ?? {};
    const parsed =
      this.#parsedCarried.get(files) ??
      this.#valid(
        Object.entries(files).flatMap(([name, source]) => (this.#isOfKind(source) ? { name, source } : [])),
      );
    this.#parsedCarried.set(files, parsed);
    return parsed;
  }

  /** The carried ones, each in the version that `load` gives. A stored file wins only over the one it has replaced. */
  currentCarried(): readonly Loaded[] {
    return this.carried().map((carried) => {
      const hash = carried.file && hashOf(carried.file.source);
      const corrections = this.#kept().filter(
        ({ key, replaces }) => key === carried.key && replaces === hash,
      );
      return this.#opened.get(carried.key) ?? this.#valid(corrections)[0] ?? carried;
    });
  }

  /** Each in the version that `load` gives. */
  all(): readonly Loaded[] {
    const versions = [...this.#valid(this.#kept()), ...this.currentCarried(), ...this.#opened.values()];
    return [...new Map(versions.map((one) => [one.key, one])).values()];
  }

  /** @returns undefined for an unknown key */
  async load(key: string): Promise<Loaded | undefined> {
    if (!this.#opened.has(key)) await this.sync();
    const known = this.#opened.get(key) ?? this.currentCarried().findLast((one) => one.key === key);
    return known ?? this.#stored(key);
  }

  #stored(key: string): Loaded | undefined {
    return this.#valid(this.#kept().filter((file) => file.key === key))[0];
  }

  #valid(files: readonly OwnFile[]): readonly Loaded[] {
    return files
      .map(({ name, source }) => this.#read({ name, source }))
      .filter((read): read is Loaded => "key" in read);
  }

  #kept(): readonly KeptFile[] {
    return useLists.getState()[this.#storageKey] ?? [];
  }
}
