/** Resolves Helm template paths, which start with the chart's name rather than its folder. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { textIn } from "../../../shared/data/record";
import { readYaml } from "../../../kubernetes/api/text/yaml";

/** Bounds the search when the working directory is large, such as a home directory. */
const MAX_DEPTH = 6;
const SKIPPED_FOLDERS: ReadonlySet<string> = new Set([".git", ".cache", "node_modules"]);

interface Chart {
  readonly name: string;
  readonly folder: string;
}

function chartName(folder: string): string {
  const file = path.join(folder, "Chart.yaml");
  const read = existsSync(file) ? readYaml(readFileSync(file, "utf8")) : undefined;
  return read?.ok ? textIn(read.value, "name") : path.basename(folder);
}

function chartsIn(folder: string, depth: number): readonly Chart[] {
  try {
    const entries = readdirSync(folder, { withFileTypes: true });
    const isChart = entries.some(({ name }) => name === "Chart.yaml" || name === "templates");
    const nested = entries
      .filter((entry) => depth > 0 && entry.isDirectory() && !SKIPPED_FOLDERS.has(entry.name))
      .flatMap(({ name }) => chartsIn(path.join(folder, name), depth - 1));
    return isChart ? [{ name: chartName(folder), folder }, ...nested] : nested;
  } catch {
    // Helm cannot have rendered a chart from an unreadable folder.
    return [];
  }
}

const depthOf = (file: string): number => file.split(path.sep).length;

/** Prefers the match nearest to the root, as deeper ones are usually vendored. A tie gives no result. */
function findTemplate(charts: readonly Chart[], [chart, ...rest]: readonly string[]): string | undefined {
  const [first, second] = charts
    .flatMap(({ name, folder }) => (name === chart ? path.join(folder, ...rest) : []))
    .filter((file) => existsSync(file))
    .sort((a, b) => depthOf(a) - depthOf(b));
  // The source of a packaged dependency may be elsewhere in the repository.
  if (first === undefined) return rest[0] === "charts" ? findTemplate(charts, rest.slice(1)) : undefined;
  return second === undefined || depthOf(first) < depthOf(second) ? first : undefined;
}

/** @returns a function that resolves a `# Source:` path to a file below `root`, or else returns it unchanged */
export function chartPaths(root: string): (source: string) => string {
  let charts: readonly Chart[] | undefined;
  return (source) => {
    if (existsSync(source)) return source;
    charts ??= chartsIn(root, MAX_DEPTH);
    return findTemplate(charts, source.split("/")) ?? source;
  };
}
