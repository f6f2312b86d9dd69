/** Helm names a template by its chart, whose folder may have another name and lie anywhere. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { at } from "../../shared/record";
import { readYaml } from "../../sim/api/text/yaml";

/** So many folders deep are charts sought. */
const DEPTH = 3;

/** Names and folders. */
function chartsIn(folder: string, depth: number): readonly (readonly [unknown, string])[] {
  try {
    const chart = path.join(folder, "Chart.yaml");
    if (existsSync(chart)) {
      const read = readYaml(readFileSync(chart, "utf8"));
      return read.ok ? [[at(read.value, "name"), folder]] : [];
    }
    if (depth === 0) return [];
    return readdirSync(folder, { withFileTypes: true })
      .filter((entry) => entry.isDirectory() && !/^\.git$|^node_modules$/.test(entry.name))
      .flatMap(({ name }) => chartsIn(path.join(folder, name), depth - 1));
  } catch {
    // Helm has not read a chart from a folder that cannot be read.
    return [];
  }
}

/** @returns a function that gives the file for a `# Source:`, where exactly one chart below `root` has it */
export function chartPaths(root: string): (source: string) => string {
  let charts: ReturnType<typeof chartsIn> | undefined;
  return (source) => {
    const [chart, ...rest] = source.split("/");
    if (!rest.includes("templates") || existsSync(source)) return source;
    charts ??= chartsIn(root, DEPTH);
    const [file = source, another] = charts
      .flatMap(([name, folder]) => (name === chart ? path.join(folder, ...rest) : []))
      .filter((one) => existsSync(one));
    return another === undefined ? file : source;
  };
}
