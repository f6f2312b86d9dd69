/** Renders a chart's Go templates with Helm's functions and values. */
import { encodeBase64, isGoMap, withFloats } from "../kit/api";
import type { Process } from "../kit/kernel";
import {
  goQuote,
  isEmptyTemplate,
  nothingSpent,
  parseTemplates,
  runTemplate,
  shareSpent,
  TemplateError,
  TemplateLimitError,
  toYaml,
  type Fn,
  type Template,
} from "../kit/kubectl";
import { capitalize, compareCodePoints, own, recordsIn } from "../kit/shared";
import { nameOf, type Chart, type ChartFile } from "./chart";
import { ChartFailure } from "./chart-failure";
import { helmFunctions } from "./functions/library";
import { glob, isNil, textOf } from "./functions/text";
import { DEBUG } from "./manifests";
import { checkValues } from "./schema";
import { NO_VALUE, type RenderTrace } from "./sources/trace";
import { resolveSubcharts } from "./subcharts";
import type { Values } from "./values";
import { HELM_BUILD } from "./version";

/** Template inputs other than the chart. */
export interface RenderContext {
  readonly release: {
    readonly Name: string;
    readonly Namespace: string;
    readonly Revision: number;
    readonly IsInstall: boolean;
    readonly IsUpgrade: boolean;
    readonly Service: "Helm";
  };
  /** The Kubernetes version. */
  readonly version: string;
  /** Whether the cluster serves an API, such as `apps/v1` or `apps/v1/Deployment`. */
  readonly serves: (api: string) => boolean;
  /** The source of time and randomness. */
  readonly process?: Process;
  /** Looks up objects by version, kind, namespace and name. Absent when rendering offline. */
  readonly lookUp?: (wanted: readonly string[], shareSpent: number) => unknown;
  readonly skipsSchemas?: boolean;
  /** Set for `helm lint`, where `required` and `fail` only write a line to this log. */
  readonly lintLog?: (line: string) => void;
  /** Records the sources of the result. */
  readonly trace?: RenderTrace;
}

/** Marks failure messages raised by the chart, which are shown without the template stack. */
const REFUSAL = /\{refused: (.*) :refused\}/s;

const refuse = (message: string, isMissing: boolean): TemplateError =>
  new TemplateError(`{refused: ${message} :refused}`, { mistake: isMissing ? "missing-value" : undefined });

/** Returns the rendered templates by path. @throws ChartFailure with Helm's message */
export function render(chart: Chart, given: Values, situation: RenderContext): ReadonlyMap<string, string> {
  try {
    return new Renderer(situation).render(chart, given);
  } catch (e) {
    throw e instanceof TemplateError ? failureOf(e) : e;
  }
}

/** The name of the text that `tpl` renders, which is in no file. */
const INLINE = "gotpl";

function failureOf(error: TemplateError): ChartFailure {
  const chain: TemplateError[] = [];
  for (let e: unknown = error; e instanceof TemplateError; e = e.cause) chain.push(e);
  const places = chain.flatMap(({ place }) => (place === undefined || place.file === INLINE ? [] : [place]));
  const limit = chain.find((e) => e instanceof TemplateLimitError);
  const place = places.at(-1);
  // A limit is Kubarium's own, and one place says more than a hundred nested calls.
  const message =
    limit === undefined || place === undefined
      ? formatTemplateError(error.message)
      : `execution error at (${place.file}:${place.line}): ${limit.message.replace(/^template: /, "")}`;
  const mistake = chain.at(-1)?.mistake;
  const kind = limit === undefined ? "template" : "limit";
  return new ChartFailure(message, { kind, places, ...(mistake && { mistake }) }, DEBUG);
}

interface Source {
  readonly file: string;
  readonly text: string;
  /** The dot. A partial has none, since it only defines templates. */
  readonly data: Values | undefined;
}

const depthOf = ({ file }: Source): number => file.split("/").length;

/** Helm starts with the deepest and last file, so that a parent's definitions override those of its subcharts. */
const inHelmOrder = (a: Source, b: Source): number =>
  depthOf(b) - depthOf(a) || compareCodePoints(b.file, a.file);

class Renderer {
  readonly #situation: RenderContext;
  readonly #spent = nothingSpent();
  readonly #templates = new Map<string, Template>();
  readonly #functions: Readonly<Record<string, Fn>>;
  readonly #names: ReadonlySet<string>;

  constructor(situation: RenderContext) {
    this.#situation = situation;
    const refused = (message: unknown, level: string, title: string): string => {
      const text = textOf(message);
      if (situation.lintLog === undefined) throw refuse(text, level === "WARN");
      situation.lintLog(
        `level=${level} msg="${title}" message=${/^[^\s"=]+$/.test(text) ? text : goQuote(text)}`,
      );
      return "";
    };
    this.#functions = helmFunctions(situation.process, {
      fail: ([message]) => refused(message, "INFO", "funcMap fail"),
      include: ([name, data]) => this.#called("include", () => this.#run(textOf(name), data)),
      lookup: (args) => withFloats(situation.lookUp?.(args.map(textOf), shareSpent(this.#spent)) ?? {}),
      required([message, value]) {
        if (isNil(value)) return refused(message, "WARN", "missing required value");
        return value === "" ? refused(message, "WARN", "missing required values") : value;
      },
      tpl: ([text, data]) => this.#called("tpl", () => this.#inline(textOf(text), data)),
    });
    this.#names = new Set(Object.keys(this.#functions));
  }

  render(chart: Chart, given: Values): ReadonlyMap<string, string> {
    const sources: Source[] = [];
    const whole = resolveSubcharts(chart, given);
    const { skipsSchemas, trace } = this.#situation;
    const values = withFloats(whole.values);
    trace?.start(whole, values);
    if (skipsSchemas !== true) checkValues(whole, whole.values);
    this.#read(whole, nameOf(chart), values, sources);
    const ordered = sources.toSorted(inHelmOrder);
    for (const { file, text } of ordered) this.#parse(this.#templates, text, file);
    const pages = new Map<string, string>();
    for (const { file, data } of sources) if (data !== undefined) pages.set(file, "");
    for (const { file, data } of ordered) {
      if (data === undefined) continue;
      const text = this.#run(file, data).replaceAll(NO_VALUE, "");
      trace?.finishPage(file, text);
      pages.set(file, text);
    }
    return pages;
  }

  #parse(templates: Map<string, Template>, text: string, file: string): void {
    for (const template of parseTemplates(text, this.#names, file)) {
      const isKept = template.name !== file && templates.has(template.name) && isEmptyTemplate(template);
      if (!isKept) templates.set(template.name, template);
    }
  }

  /** Adds the templates of a chart and its subcharts to `sources`. @returns the chart's dot */
  #read(chart: Chart, path: string, values: unknown, sources: Source[]): Values {
    const within = chart.charts.map((inner): [string, Values] => {
      const name = nameOf(inner);
      return [
        name,
        this.#read(inner, `${path}/charts/${name}`, isGoMap(values) ? values[name] : {}, sources),
      ];
    });
    const data = {
      Values: values,
      Subcharts: Object.fromEntries(within),
      Chart: chartFields(chart),
      Release: this.#situation.release,
      Capabilities: capabilities(this.#situation),
      Files: fileMethods([...chart.files, ...chart.kinds]),
    };
    for (const { name, text } of chart.templates) {
      const file = `${path}/${name}`;
      const Template = { Name: file, BasePath: `${path}/templates` };
      if (/(?:^|\/)_[^/]*$/.test(name)) sources.push({ file, text, data: undefined });
      else if (chart.metadata["type"] !== "library")
        sources.push({ file, text, data: { ...data, Template } });
    }
    return data;
  }

  #run(name: string, data: unknown): string {
    return this.#with(this.#templates, name, data);
  }

  #with(templates: ReadonlyMap<string, Template>, name: string, data: unknown): string {
    const [functions, spent] = [this.#functions, this.#spent];
    return runTemplate(name, data, {
      functions,
      templates,
      missing: "zero",
      spent,
      observer: this.#situation.trace,
    });
  }

  /** Renders a string as a template. It can use other templates, but its own definitions stay local. */
  #inline(text: string, data: unknown): string {
    const templates = new Map(this.#templates);
    this.#parse(templates, text, INLINE);
    return this.#with(templates, INLINE, data).replaceAll(NO_VALUE, "");
  }

  #called(name: string, run: () => string): string {
    try {
      return run();
    } catch (e) {
      throw e instanceof TemplateError
        ? new TemplateError(`error calling ${name}: ${e.message}`, { cause: e })
        : e;
    }
  }
}

const GO_NAMES: Readonly<Record<string, string>> = {
  apiVersion: "APIVersion",
  "import-values": "ImportValues",
  url: "URL",
};

/** Exposes fields under their Go struct names. An unset one has the zero value of its type. */
function structOf(fields: Values, texts: readonly string[], lists: readonly string[] = []): Values {
  return Object.fromEntries([
    ...texts.map((name): [string, unknown] => [name, ""]),
    ...lists.map((name): [string, unknown] => [name, []]),
    ...Object.entries(fields).map(([key, value]): [string, unknown] => [
      own(GO_NAMES, key) ?? capitalize(key),
      value,
    ]),
  ]);
}

function chartFields({ metadata }: Chart): Values {
  const maintainers = recordsIn(metadata["maintainers"]).map((one) =>
    structOf(one, ["Email", "Name", "URL"]),
  );
  const dependencies = recordsIn(metadata["dependencies"]).map((one) =>
    structOf(
      { ...one, name: one["alias"] ?? one["name"] },
      ["Alias", "Condition", "Repository", "Version"],
      ["ImportValues", "Tags"],
    ),
  );
  return structOf(
    { annotations: {}, deprecated: false, ...metadata, maintainers, dependencies },
    ["AppVersion", "Condition", "Description", "Home", "Icon", "KubeVersion", "Tags", "Type"],
    ["Keywords", "Sources"],
  );
}

/** The methods are non-enumerable, so that `range` and `toJson` see only the fields. */
function withMethods(fields: Values, methods: Readonly<Record<string, Fn>>): Values {
  for (const [name, value] of Object.entries(methods)) Object.defineProperty(fields, name, { value });
  return fields;
}

/** A Go method that takes one string. */
const textMethod = (run: (text: string) => unknown): Fn =>
  Object.assign(([text]: readonly unknown[]) => run(textOf(text)), {
    signature: { fixed: ["string"] } as const,
  });

function capabilities({ version, serves }: RenderContext): Values {
  const [major, minor] = version.slice(1).split(".");
  return {
    KubeVersion: withMethods(
      { Version: version, GitVersion: version, Major: major, Minor: minor },
      { String: () => version },
    ),
    APIVersions: { Has: textMethod(serves) },
    HelmVersion: HELM_BUILD,
  };
}

function fileMethods(files: readonly ChartFile[]): Values {
  const get = (name: unknown): string => files.find((file) => file.name === name)?.text ?? "";
  const named = (make: (text: string) => string): string => {
    const data = files.map(({ name, text }) => [name.replace(/^.*\//, ""), make(text)]);
    return toYaml(Object.fromEntries(data)).replace(/\n$/, "");
  };
  const methods = {
    Get: textMethod(get),
    Lines: textMethod((name) => (get(name) === "" ? [] : get(name).replace(/\n$/, "").split("\n"))),
    Glob: textMethod((pattern) => {
      const wanted = glob(pattern);
      return fileMethods(files.filter(({ name }) => wanted.test(name)));
    }),
    AsConfig: () => named((text) => text),
    AsSecrets: () => named(encodeBase64),
  };
  return withMethods(Object.fromEntries(files.map(({ name, text }) => [name, text])), methods);
}

const EXECUTING = /^template: (\S+): executing ("(?:[^"\\]|\\.)*") at <(.*?)>: (.*)$/s;

/** Formats an error like Helm, with each template on separate lines. */
function formatTemplateError(message: string): string {
  const refusal = REFUSAL.exec(message)?.[1];
  const [, place] = EXECUTING.exec(message) ?? [];
  if (refusal !== undefined) return `execution error at (${place}): ${refusal}`;
  // Helm keeps only what follows the last colon.
  const parsing = /^template: (\S+?:\d+): (?:.*: )?(.*)$/s.exec(message);
  if (place === undefined && parsing !== null) return `parse error at (${parsing[1]}): ${parsing[2]}`;
  const lines: string[] = [];
  let rest = message;
  for (let at = EXECUTING.exec(rest); at !== null; at = EXECUTING.exec(rest)) {
    const [, where, name, what, why = ""] = at;
    const called = /^(error calling include:) (.*)$/s.exec(why);
    if (called === null && why.startsWith("error calling")) return message;
    lines.push(`${where}\n  executing ${name} at <${what}>:\n    ${called?.[1] ?? why}`);
    rest = called?.[2] ?? "";
  }
  return [...lines, ...(rest === "" ? [] : [rest])].join("\n");
}
