/** Replaces the cluster with a dump of a real one, which is parsed off the main thread. */
import { create } from "zustand";
import { nameOfTwin } from "../../../../shared/contracts/twin";
import { readDumpInWorker } from "../../../worker/client/dump-reader";
import type { ChosenFile } from "../../../worker/protocol/dump-reader";
import { openSession } from "./stage";
import { closeLayer, onLayerClosed, openLayer } from "../navigation/navigation";

/** An import that is running or awaiting confirmation. */
interface DumpImport {
  readonly name: string;
  readonly done: number;
  readonly of: number;
  /** The files are ambiguous, so the user must confirm that they are a cluster dump. */
  readonly needsConfirmation: boolean;
  readonly confirm: (isCluster: boolean) => void;
  readonly stop: () => void;
}

export const useDumpImport = create<{ readonly reading: DumpImport | null }>(() => ({ reading: null }));

onLayerClosed("import", () => useDumpImport.getState().reading?.stop());

/** @returns true if the files need no further handling: they were a dump, or the user cancelled */
export async function openDump(files: readonly ChosenFile[]): Promise<boolean> {
  const name = nameOfTwin(files.map(({ path }) => path.split("/", 1)[0] ?? ""));
  const set = (changed: Partial<DumpImport>): void =>
    useDumpImport.setState(({ reading }) => ({ reading: reading && { ...reading, ...changed } }));
  let stopped = false;
  const confirmation = new Promise<boolean>((confirm) => {
    const stop = (): void => {
      stopped = true;
      confirm(false);
    };
    useDumpImport.setState({
      reading: { name, done: 0, of: files.length, needsConfirmation: false, confirm, stop },
    });
    openLayer({ name: "import" });
  });
  const { outcome, stop } = readDumpInWorker({ name, files }, (done, of) => set({ done, of }));
  try {
    const read = await Promise.race([outcome, confirmation.then(() => undefined)]);
    if (stopped || read === undefined) return true;
    if (read.session === undefined) return false;
    if (read.verdict === "in doubt") {
      set({ needsConfirmation: true });
      const isCluster = await confirmation;
      if (stopped) return true;
      if (!isCluster) return false;
    }
    await openSession(read.session);
    return true;
  } finally {
    stop();
    useDumpImport.setState({ reading: null });
    closeLayer("import");
  }
}
