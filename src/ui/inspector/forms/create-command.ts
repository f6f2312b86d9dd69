/** The kubectl line that creates a manifest: the command that is made for its kind, or else `create -f -`. */
import { isRecord, listIn, textsIn } from "../../../shared/data/record";
import { containerNameOf } from "./create-forms";
import { editFieldsOf } from "./edit-fields";
import { rowsOf, type Rows } from "./fields";
import { isPlain, kubectlLine, resourceArg, toYaml } from "./kubectl-line";
import { getAt, textAt } from "./object-path";
import { isSameJson } from "./patch";

interface Command {
  /** The words before the flags. */
  readonly words: readonly string[];
  /** Flags by name. A value that is not plain needs the manifest; undefined omits the flag. */
  readonly flags: Readonly<Record<string, string | undefined>>;
  /** Flags that kubectl reads verbatim. */
  readonly verbatim?: readonly string[];
  /** The container's command. */
  readonly command?: readonly string[];
}

/** The rows of a kind's first field: the rules of an Ingress, or the data of a ConfigMap or Secret. */
const firstRowsOf = (manifest: unknown): Rows => rowsOf(editFieldsOf(manifest)[0]?.read(manifest));

const isCount = (text: string): boolean => /^\d{1,9}$/.test(text);

function commandOf(manifest: unknown, workload: unknown): Command | false {
  const at = (path: string): string => textAt(manifest, path);
  const name = at("metadata.name");
  const container = (pod: string): Pick<Command, "flags" | "command"> => ({
    flags: { image: at(`${pod}.containers[0].image`) },
    command: textsIn(getAt(manifest, `${pod}.containers[0].command`)),
  });
  const renamed = name === textAt(workload, "metadata.name") ? undefined : name;
  switch (at("kind")) {
    case "Deployment": {
      const [image, port] = [
        at("spec.template.spec.containers[0].image"),
        at("spec.template.spec.containers[0].ports[0].containerPort"),
      ];
      const flags = { image, replicas: at("spec.replicas"), port: port || undefined };
      const keepsName = containerNameOf(image) === at("spec.template.spec.containers[0].name");
      return (
        keepsName &&
        isCount(flags.replicas) &&
        isCount(port || "0") && { words: ["create", "deployment", name], flags }
      );
    }
    case "Job":
      return { words: ["create", "job", name], ...container("spec.template.spec") };
    case "CronJob":
      return {
        words: ["create", "cronjob", name],
        ...container("spec.jobTemplate.spec.template.spec"),
        verbatim: [`--schedule=${at("spec.schedule")}`],
      };
    case "Pod": {
      const pod = container("spec");
      return { words: ["run", name], ...pod, verbatim: pod.command?.length ? ["--command"] : [] };
    }
    case "Service": {
      const flags = {
        port: at("spec.ports[0].port"),
        "target-port": at("spec.ports[0].targetPort"),
        type: at("spec.type"),
        name: renamed,
      };
      const hasOnePort =
        listIn(getAt(manifest, "spec.ports")).length === 1 &&
        at("spec.ports[0].name") === "" &&
        isCount(flags.port);
      // `kubectl expose` supports neither StatefulSets nor DaemonSets.
      const isExposable =
        textAt(workload, "kind") === "Deployment" &&
        isSameJson(getAt(workload, "spec.selector"), { matchLabels: getAt(manifest, "spec.selector") });
      return hasOnePort && isExposable && { words: ["expose", resourceArg(workload)], flags };
    }
    case "Ingress": {
      const rules = firstRowsOf(manifest);
      const isSimple =
        rules.length > 0 &&
        rules.every(
          ([host = "", path = "", service = ""]) =>
            /^[\w.-]+$/.test(host) && /^\/[\w/.-]*$/.test(path) && /^[\w-]+$/.test(service),
        );
      const verbatim = rules.map(
        ([host, path, service, port]) => `--rule=${host}${path}*=${service}:${port}`,
      );
      const hasNumbers = rules.every((rule) => isCount(rule[3] ?? ""));
      return (
        isSimple &&
        hasNumbers && {
          words: ["create", "ingress", name],
          flags: { class: at("spec.ingressClassName") || undefined },
          verbatim,
        }
      );
    }
    case "HorizontalPodAutoscaler": {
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
          flags: { min, max, cpu: `${cpu}%`, name: renamed },
        }
      );
    }
    case "PodDisruptionBudget": {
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
    }
    case "ConfigMap":
    case "Secret": {
      const pairs = firstRowsOf(manifest);
      const words =
        at("kind") === "Secret" ? ["create", "secret", "generic", name] : ["create", "configmap", name];
      const isSimple = pairs.every(
        ([key = "", value = ""]) => /^[\w.-]+$/.test(key) && !/\p{Cc}/u.test(value),
      );
      return (
        isSimple && {
          words,
          flags: {},
          verbatim: pairs.map(([key, value]) => `--from-literal=${key}=${value}`),
        }
      );
    }
    default:
      return false;
  }
}

/** @param workload the workload that the object is made for, if any */
export function createLine(manifest: unknown, workload?: unknown): string {
  const found = commandOf(manifest, workload);
  const flags = Object.entries(found ? found.flags : {}).flatMap(([flag, value]) =>
    value === undefined ? [] : [{ flag, value }],
  );
  const values = [textAt(manifest, "metadata.name"), ...flags.map(({ value }) => value)];
  // No line of the YAML can be the delimiter, since all values are indented or follow a key.
  if (!found || !values.every(isPlain)) return `kubectl create -f - <<'EOF'\n${toYaml(manifest)}EOF`;
  return kubectlLine(
    manifest,
    [...found.words, ...flags.map(({ flag, value }) => `--${flag}=${value}`), ...(found.verbatim ?? [])],
    found.command,
  );
}
