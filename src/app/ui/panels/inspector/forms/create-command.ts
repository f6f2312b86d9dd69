/** Builds the kubectl command that creates an object: the imperative command for its kind, or else `create -f -`. */
import { deepEqual } from "../../../../../shared/data/deep-equal";
import { isRecord, listIn, textsIn } from "../../../../../shared/data/record";
import { containerNameOf } from "./create-forms";
import { editFieldsOf } from "./edit-fields";
import { rowsOf, type Rows } from "./fields";
import { isPlain, kubectlLine, manifestLine, resourceArg } from "./kubectl-line";
import { getAt, textAt } from "./object-path";

interface Command {
  /** The words before the flags. */
  readonly words: readonly string[];
  /** Flags by name. Undefined omits the flag. A value that fails `isPlain` forces `create -f -`. */
  readonly flags: Readonly<Record<string, string | undefined>>;
  /** Flags that kubectl reads verbatim. */
  readonly verbatim?: readonly string[];
  /** The container's command. */
  readonly command?: readonly string[];
}

/** The rows of a kind's first field: the rules of an Ingress, or the data of a ConfigMap or Secret. */
const firstRowsOf = (manifest: unknown): Rows => rowsOf(editFieldsOf(manifest)[0]?.read(manifest));

const isCount = (text: string): boolean => /^\d{1,9}$/.test(text);

interface Subject {
  readonly manifest: unknown;
  /** The workload that the object targets, if any. */
  readonly workload: unknown;
  readonly name: string;
  /** Reads a field of the manifest. */
  readonly at: (path: string) => string;
}

/** @returns false if the command cannot express the manifest */
type CommandBuilder = (subject: Subject) => Command | false;

const containerOf = ({ manifest, at }: Subject, pod: string): Pick<Command, "flags" | "command"> => ({
  flags: { image: at(`${pod}.containers[0].image`) },
  command: textsIn(getAt(manifest, `${pod}.containers[0].command`)),
});

/** The value of `--name`, which defaults to the workload's. */
const nameFlag = ({ name, workload }: Subject): string | undefined =>
  name === textAt(workload, "metadata.name") ? undefined : name;

const dataCommand =
  (...words: readonly string[]): CommandBuilder =>
  ({ manifest, name }) => {
    const pairs = firstRowsOf(manifest);
    const isSimple = pairs.every(([key = "", value = ""]) => /^[\w.-]+$/.test(key) && !/\p{Cc}/u.test(value));
    return (
      isSimple && {
        words: ["create", ...words, name],
        flags: {},
        verbatim: pairs.map(([key, value]) => `--from-literal=${key}=${value}`),
      }
    );
  };

const COMMANDS: Readonly<Record<string, CommandBuilder | undefined>> = {
  Deployment({ at, name }) {
    const container = "spec.template.spec.containers[0]";
    const [image, port] = [at(`${container}.image`), at(`${container}.ports[0].containerPort`)];
    const flags = { image, replicas: at("spec.replicas"), port: port || undefined };
    const keepsName = containerNameOf(image) === at(`${container}.name`);
    return (
      keepsName &&
      isCount(flags.replicas) &&
      isCount(port || "0") && { words: ["create", "deployment", name], flags }
    );
  },
  Job: (subject) => ({
    words: ["create", "job", subject.name],
    ...containerOf(subject, "spec.template.spec"),
  }),
  CronJob: (subject) => ({
    words: ["create", "cronjob", subject.name],
    ...containerOf(subject, "spec.jobTemplate.spec.template.spec"),
    verbatim: [`--schedule=${subject.at("spec.schedule")}`],
  }),
  Pod(subject) {
    const container = containerOf(subject, "spec");
    return {
      words: ["run", subject.name],
      ...container,
      verbatim: container.command?.length ? ["--command"] : [],
    };
  },
  Service(subject) {
    const { manifest, workload, at } = subject;
    const flags = {
      port: at("spec.ports[0].port"),
      "target-port": at("spec.ports[0].targetPort"),
      type: at("spec.type"),
      name: nameFlag(subject),
    };
    const hasOnePort =
      listIn(getAt(manifest, "spec.ports")).length === 1 &&
      at("spec.ports[0].name") === "" &&
      isCount(flags.port);
    // `kubectl expose` supports neither StatefulSets nor DaemonSets.
    const isExposable =
      textAt(workload, "kind") === "Deployment" &&
      deepEqual(getAt(workload, "spec.selector"), { matchLabels: getAt(manifest, "spec.selector") });
    return hasOnePort && isExposable && { words: ["expose", resourceArg(workload)], flags };
  },
  Ingress({ manifest, at, name }) {
    const rules = firstRowsOf(manifest);
    const isSimple = rules.every(
      ([host = "", path = "", service = "", port = ""]) =>
        /^[\w.-]+$/.test(host) && /^\/[\w/.-]*$/.test(path) && /^[\w-]+$/.test(service) && isCount(port),
    );
    const verbatim = rules.map(([host, path, service, port]) => `--rule=${host}${path}*=${service}:${port}`);
    return (
      rules.length > 0 &&
      isSimple && {
        words: ["create", "ingress", name],
        flags: { class: at("spec.ingressClassName") || undefined },
        verbatim,
      }
    );
  },
  HorizontalPodAutoscaler(subject) {
    const { at, workload } = subject;
    const [min, max, cpu] = [
      at("spec.minReplicas"),
      at("spec.maxReplicas"),
      at("spec.metrics[0].resource.target.averageUtilization"),
    ];
    const isValid =
      [min, max, cpu].every((text) => isCount(text) && Number(text) > 0) && Number(min) <= Number(max);
    return (
      isValid && {
        words: ["autoscale", resourceArg(workload)],
        flags: { min, max, cpu: `${cpu}%`, name: nameFlag(subject) },
      }
    );
  },
  PodDisruptionBudget({ manifest, at, name }) {
    const labels = getAt(manifest, "spec.selector.matchLabels");
    if (!isRecord(labels) || getAt(manifest, "spec.selector.matchExpressions") !== undefined) return false;
    const selector = Object.entries(labels).map(([key, value]) => `${key}=${String(value)}`);
    const flags = {
      "min-available": at("spec.minAvailable") || undefined,
      "max-unavailable": at("spec.maxUnavailable") || undefined,
    };
    return {
      words: ["create", "poddisruptionbudget", name],
      flags,
      verbatim: [`--selector=${selector.join(",")}`],
    };
  },
  ConfigMap: dataCommand("configmap"),
  Secret: dataCommand("secret", "generic"),
};

/** @param workload the workload that the object targets, if any */
export function createLine(manifest: unknown, workload?: unknown): string {
  const at = (path: string): string => textAt(manifest, path);
  const found = COMMANDS[at("kind")]?.({ manifest, workload, name: at("metadata.name"), at });
  const flags = Object.entries(found ? found.flags : {}).flatMap(([flag, value]) =>
    value === undefined ? [] : [{ flag, value }],
  );
  const values = [textAt(manifest, "metadata.name"), ...flags.map(({ value }) => value)];
  if (!found || !values.every(isPlain)) return manifestLine("create", manifest);
  return kubectlLine(
    manifest,
    [...found.words, ...flags.map(({ flag, value }) => `--${flag}=${value}`), ...(found.verbatim ?? [])],
    found.command,
  );
}
