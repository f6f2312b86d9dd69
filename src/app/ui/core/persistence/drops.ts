/** Receives files that are dropped anywhere on the page. It is in the first load, since the readers arrive later. */

export interface Drop {
  readonly entries: readonly (FileSystemEntry | null)[];
  readonly files: readonly File[];
}

const hasFiles = ({ dataTransfer }: DragEvent): boolean => dataTransfer?.types.includes("Files") ?? false;

export function listenForDrops(onDrop: (drop: Drop) => void): void {
  window.addEventListener("dragover", (event) => {
    if (hasFiles(event)) event.preventDefault();
  });
  window.addEventListener("drop", (event) => {
    if (!hasFiles(event)) return;
    event.preventDefault();
    // The browser empties `dataTransfer` when the event ends.
    onDrop({
      entries: Array.from(event.dataTransfer?.items ?? [], (item) => item.webkitGetAsEntry()),
      files: Array.from(event.dataTransfer?.files ?? []),
    });
  });
}
