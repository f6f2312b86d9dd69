/** Receives files that are dropped anywhere on the page. It is in the first load, since the readers arrive later. */
import type { OwnResult } from "../navigation/layers";
import { getLayer } from "../navigation/navigation";

export interface Drop {
  readonly entries: readonly (FileSystemEntry | null)[];
  readonly files: readonly File[];
  /** The drop landed on the Files panel. */
  readonly isOnFiles: boolean;
  /** The course's page, which a drop closes. */
  readonly course?: OwnResult["course"];
}

const hasFiles = ({ dataTransfer }: DragEvent): boolean => dataTransfer?.types.includes("Files") ?? false;

const isOnFiles = (event: DragEvent): boolean =>
  event.target instanceof Element && event.target.closest("[data-files-panel]") !== null;

export function listenForDrops(onDrop: (drop: Drop) => void): void {
  window.addEventListener("dragover", (event) => {
    if (hasFiles(event)) event.preventDefault();
  });
  // Otherwise the panel's editor would also insert the file's text.
  window.addEventListener(
    "drop",
    (event) => hasFiles(event) && isOnFiles(event) && event.preventDefault(),
    true,
  );
  window.addEventListener("drop", (event) => {
    if (!hasFiles(event)) return;
    event.preventDefault();
    // The browser empties `dataTransfer` when the event ends.
    onDrop({
      entries: Array.from(event.dataTransfer?.items ?? [], (item) => item.webkitGetAsEntry()),
      files: Array.from(event.dataTransfer?.files ?? []),
      isOnFiles: isOnFiles(event),
      course: getLayer("course"),
    });
  });
}
