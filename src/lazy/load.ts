/** Loads the optional modules asynchronously, so that the browser's worker can open the stage first. */
import "./units";

const LAZY_MODULES = import.meta.glob("./parts/*.ts");

/** Fetches all lazy modules. @returns the names of those that failed to load */
export async function loadLazyModules(): Promise<readonly string[]> {
  const failed: string[] = [];
  const fetched = Object.entries(LAZY_MODULES).map(([file, load]) =>
    load().catch(() => failed.push(file.replace(/^.*\/|\.ts$/g, ""))),
  );
  await Promise.all(fetched);
  return failed;
}
