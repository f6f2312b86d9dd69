/** Renders a chart from its files alone, as `helm template` does. */
import { fail, Failure } from "../../kit/kubectl";
import { compareText, type ChartRender } from "../../kit/shared";
import { DEFAULT_CAPABILITIES, renderRelease } from "../actions";
import type { ChartDisk } from "../archives";
import { readChart, type Chart, type ChartFile } from "../chart";
import { ChartFailure } from "../chart-failure";
import { loadValues, overlay, type ValueLayer, type Values } from "../values";
import { describeRender, MAX_LINES } from "./describe";
import { RenderTrace } from "./trace";

export interface PreviewOptions {
  readonly release: string;
  readonly namespace: string;
  /** Names among the files, as after `-f`. */
  readonly valuesFiles: readonly string[];
}

const ROOT = "/chart";
/** One line of flow style can have as many items as a long result. */
const MAX_COMMAS = 100_000;

/** Stops a long result before it is parsed as YAML, which would take seconds on each key. */
class LimitedTrace extends RenderTrace {
  #lines = 0;
  #commas = 0;

  override finishPage(file: string, text: string): void {
    super.finishPage(file, text);
    let line = 1;
    for (const [mark] of text.matchAll(/[\n,]/g)) {
      const isOver = mark === "," ? ++this.#commas > MAX_COMMAS : ++this.#lines > MAX_LINES;
      if (isOver)
        throw new ChartFailure(
          `the result has more than ${mark === "," ? `${MAX_COMMAS} commas` : `${MAX_LINES} lines`}, ` +
            "which is the limit of Kubarium's preview",
          { kind: "limit", places: [{ file, line }], isInResult: true },
        );
      if (mark === "\n") line++;
    }
  }
}

function diskOf(files: readonly ChartFile[]): ChartDisk {
  const texts = new Map(files.map(({ name, text }) => [`${ROOT}/${name}`, text]));
  const list = (folder: string): readonly string[] | undefined => {
    const below = [...texts.keys()].filter((path) => path.startsWith(`${folder}/`));
    const names = new Set(below.map((path) => path.slice(folder.length + 1).replace(/\/.*/s, "/")));
    return names.size === 0 ? undefined : [...names].sort(compareText);
  };
  return {
    cwd: "/",
    env: new Map(),
    files: { list, read: (path) => texts.get(path), write: (path, text) => void texts.set(path, text) },
  };
}

/** `lookup` finds nothing, and random functions have a fixed seed. A failure is the result's `error`. */
export function previewChart(
  files: readonly ChartFile[],
  { release, namespace, valuesFiles }: PreviewOptions,
): ChartRender {
  const disk = diskOf(files);
  const trace = new LimitedTrace();
  const layers: ValueLayer[] = [];
  let chart: Chart | undefined;
  let failure: Failure | undefined;
  try {
    chart = readChart(disk, ROOT);
    let values: Values = {};
    for (const name of valuesFiles) {
      const text = disk.files.read(`${ROOT}/${name}`);
      if (text === undefined) throw fail(`open ${name}: no such file or directory`);
      values = overlay(values, loadValues(text, name));
      layers.push({ kind: "file", name, text });
    }
    renderRelease(
      chart,
      values,
      { ...DEFAULT_CAPABILITIES, trace },
      { name: release, namespace, version: 1 },
    );
  } catch (e) {
    if (!(e instanceof Failure)) throw e;
    failure = e;
  }
  return describeRender({ chart, release, layers, trace, failure });
}
