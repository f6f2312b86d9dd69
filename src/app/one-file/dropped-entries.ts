/** Under `file:`, Chromium cannot read a dropped FileSystemEntry. These entries read through handles instead. */

type Handle = FileSystemFileHandle | FileSystemDirectoryHandle;

declare global {
  interface DataTransferItem {
    getAsFileSystemHandle?(): Promise<Handle | null>;
  }
}

type Reject = (error: unknown) => void;

async function fileOf(handle: Handle | null): Promise<File> {
  if (handle?.kind !== "file") throw new DOMException("The file is gone.", "NotFoundError");
  return handle.getFile();
}

async function childrenOf(handle: Handle | null, path: string): Promise<readonly object[]> {
  if (handle?.kind !== "directory") throw new DOMException("The folder is gone.", "NotFoundError");
  const children: object[] = [];
  for await (const child of handle.values())
    children.push(entryOf(path, child.name, child.kind === "file", Promise.resolve(child)));
  return children;
}

/** Has only the members that the page uses. */
function entryOf(parent: string, name: string, isFile: boolean, handle: Promise<Handle | null>): object {
  const fullPath = `${parent}/${name}`;
  return {
    name,
    fullPath,
    isFile,
    isDirectory: !isFile,
    file: (resolve: (file: File) => void, reject: Reject) => handle.then(fileOf).then(resolve, reject),
    createReader() {
      const batches = [handle.then((folder) => childrenOf(folder, fullPath))];
      return {
        readEntries: (resolve: (entries: readonly object[]) => void, reject: Reject) =>
          (batches.pop() ?? Promise.resolve([])).then(resolve, reject),
      };
    },
  };
}

export function replaceDroppedEntries(): void {
  const { webkitGetAsEntry, getAsFileSystemHandle } = DataTransferItem.prototype;
  if (!getAsFileSystemHandle) return;
  Object.assign(DataTransferItem.prototype, {
    webkitGetAsEntry(this: DataTransferItem): object | null {
      const entry = webkitGetAsEntry.call(this);
      return entry && entryOf("", entry.name, entry.isFile, getAsFileSystemHandle.call(this));
    },
  });
}
