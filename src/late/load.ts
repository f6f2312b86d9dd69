/** The same parts as `whole.ts` has, one by one as they come: for the page's worker, which opens the stage first. */
import "./units";

const PARTS = import.meta.glob("./parts/*.ts");

/** Fetches all parts. @returns the names of those that cannot be had */
export async function loadParts(): Promise<readonly string[]> {
  const lost: string[] = [];
  const fetched = Object.entries(PARTS).map(([file, load]) =>
    load().catch(() => lost.push(file.replace(/^.*\/|\.ts$/g, ""))),
  );
  await Promise.all(fetched);
  return lost;
}
