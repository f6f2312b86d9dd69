/** Loads the optional modules asynchronously, so that the browser's worker can open the stage first. */
import "./units";

const PARTS = import.meta.glob("./parts/*.ts");

/** Fetches all lazy modules. @returns the names of those that failed to load */
export async function loadParts(): Promise<readonly string[]> {
  const lost: string[] = [];
  const fetched = Object.entries(PARTS).map(([file, load]) =>
    load().catch(() => lost.push(file.replace(/^.*\/|\.ts$/g, ""))),
  );
  await Promise.all(fetched);
  return lost;
}
