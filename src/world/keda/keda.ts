/** KEDA's operator: creates an HPA per ScaledObject, supplies its metrics and scales between 0 and 1. */
import { JSON_TYPE } from "../kit/responses";
import {
  decodeBase64,
  deployments,
  formatTime,
  objectKey,
  secrets,
  statefulSets,
  type ResourceDefinition,
} from "../kit/api";
import { EventRecorder, objectRef, type RestClient } from "../kit/client";
import { definitionOf } from "../kit/custom-kinds";
import { SECOND, type Micros, type Task } from "../kit/kernel";
import { numberAt, textAt, type Custom, type DesiredState } from "../kit/operands";
import { kindIn, Operator } from "../kit/operator";
import { reconcile } from "../kit/reconcile";
import type { ProgramResponse, ProgramRequest, Call } from "../kit/runtime";
import { at, err, isRecord, recordsIn, textIn, type Result } from "../kit/shared";
import { TRIGGERS, type Settings } from "./triggers";

export const EXTERNAL = "external.metrics.k8s.io/v1beta1";
export const SCALED_OBJECT = "keda.sh/v1alpha1 ScaledObject scaledobjects";
const SCALED = kindIn(SCALED_OBJECT);
const LOGINS = definitionOf("keda.sh/v1alpha1", "TriggerAuthentication", "triggerauthentications", true);
const LABEL = "scaledobject.keda.sh/name";

type InputFields = Readonly<Record<string, unknown>>;

/** The observed state of a ScaledObject. */
interface Reading {
  /** Keyed by lowercase metric name. */
  readonly values: ReadonlyMap<string, Result<number, string>>;
  readonly problem: string | undefined;
  readonly isActive: boolean;
  readonly lastActive: Micros | undefined;
  /** The time of the last activation check. */
  readonly polled: Micros;
}

const isOfPods = ({ type }: InputFields): boolean => type === "cpu" || type === "memory";
const triggersOf = ({ spec }: Custom): readonly InputFields[] => recordsIn(at(spec, "triggers"));
const settingsOf = ({ metadata }: InputFields): Settings =>
  Object.fromEntries(Object.entries(isRecord(metadata) ? metadata : {}).map(([k, v]) => [k, String(v)]));

function metricName(trigger: InputFields, i: number, namespace: string): string {
  const type = textIn(trigger, "type");
  const own = TRIGGERS.get(type)?.name(settingsOf(trigger), namespace) ?? type;
  return `s${i}-${own.replaceAll(/[/.:%()]/g, "-")}`;
}

function targetOf({ spec }: Custom): Record<"apiVersion" | "kind" | "name", string> {
  const of = (name: string, usual: string): string => textAt(spec, `scaleTargetRef.${name}`, usual);
  return { apiVersion: of("apiVersion", "apps/v1"), kind: of("kind", "Deployment"), name: of("name", "") };
}

function autoscalerOf(scaled: Custom): DesiredState {
  const { metadata, spec } = scaled;
  const metrics = triggersOf(scaled).map((trigger, i) => {
    const settings = settingsOf(trigger);
    const type = textIn(trigger, "metricType") || settings["type"];
    if (isOfPods(trigger)) {
      const target =
        type === "AverageValue"
          ? { type, averageValue: settings["value"] }
          : { type: "Utilization", averageUtilization: Number(settings["value"] ?? 80) };
      return { type: "Resource", resource: { name: trigger["type"], target } };
    }
    const value = TRIGGERS.get(textIn(trigger, "type"))?.target(settings) ?? settings["threshold"] ?? "1";
    const selector = { matchLabels: { [LABEL]: metadata.name } };
    const metric = { name: metricName(trigger, i, metadata.namespace ?? ""), selector };
    const target = type === "Value" ? { type, value } : { type: "AverageValue", averageValue: value };
    return { type: "External", external: { metric, target } };
  });
  const scaler = {
    scaleTargetRef: targetOf(scaled),
    minReplicas: Math.max(1, numberAt(spec, "minReplicaCount", 1)),
    maxReplicas: numberAt(spec, "maxReplicaCount", 100),
    metrics,
    behavior: at(spec, "advanced.horizontalPodAutoscalerConfig.behavior"),
  };
  return {
    others: [["autoscaling/v2", "HorizontalPodAutoscaler", `keda-hpa-${metadata.name}`, { spec: scaler }]],
  };
}

export class Keda {
  readonly #client: RestClient;
  readonly #call: Call;
  readonly #recorder: EventRecorder;
  readonly #operator: Operator;
  readonly #readings = new Map<string, Reading>();

  constructor(client: RestClient, call: Call) {
    this.#client = client;
    this.#call = call;
    this.#recorder = new EventRecorder(client, "keda-operator");
    this.#operator = new Operator(client, call);
    const onDelete = (key: string): void => void this.#readings.delete(key);
    reconcile(client, call, { for: SCALED, reconcile: (scaled) => this.#reconcile(scaled), onDelete });
  }

  *#reconcile(scaled: Custom): Task<Micros> {
    this.#readings.set(objectKey(scaled), yield* this.#read(scaled));
    const row = { desired: autoscalerOf, status: () => this.#status(scaled) };
    return yield* this.#operator.reconcile(row, SCALED, scaled);
  }

  /** Handles requests from KEDA's metrics server. */
  handle({ path, query }: ProgramRequest): ProgramResponse {
    const [, namespace, metric] = /\/namespaces\/([^/]+)\/([^/]+)$/.exec(path) ?? [];
    if (metric === undefined) return { status: 200, body: "ok" };
    const name = query["labelSelector"]?.replace(`${LABEL}=`, "");
    const value = this.#readings.get(`${namespace}/${name}`)?.values.get(metric.toLowerCase());
    const said = (status: number, body: object): ProgramResponse => ({
      status,
      headers: JSON_TYPE,
      body: JSON.stringify(body),
    });
    if (value?.ok !== true) {
      const message = `error when getting metric values ${value?.error ?? `metric:${metric} not found`}`;
      return said(500, { kind: "Status", apiVersion: "v1", status: "Failure", message, code: 500 });
    }
    const timestamp = formatTime(this.#call.process.wallTime);
    const items = [{ metricName: metric, metricLabels: null, timestamp, value: String(value.value) }];
    return said(200, { kind: "ExternalMetricValueList", apiVersion: EXTERNAL, metadata: {}, items });
  }

  #status(scaled: Custom): object {
    const { problem, isActive } = this.#readings.get(objectKey(scaled)) ?? {};
    const { apiVersion, kind } = targetOf(scaled);
    const ready =
      problem === undefined
        ? { status: "True", reason: "ScaledObjectReady" }
        : { status: "False", reason: "TriggerError", message: problem };
    const active = isActive
      ? { status: "True", reason: "ScalerActive" }
      : { status: "False", reason: "ScalerNotActive" };
    return {
      conditions: [
        { type: "Ready", ...ready },
        { type: "Active", ...active },
      ],
      hpaName: `keda-hpa-${scaled.metadata.name}`,
      scaleTargetKind: `${apiVersion}.${kind}`,
      triggersTypes: [...new Set(triggersOf(scaled).map(({ type }) => type))].join(","),
    };
  }

  *#read(scaled: Custom): Task<Reading> {
    const { namespace = "" } = scaled.metadata;
    const values = new Map<string, Result<number, string>>();
    let isActive = triggersOf(scaled).every(isOfPods);
    let problem: string | undefined;
    for (const [i, given] of triggersOf(scaled).entries()) {
      if (isOfPods(given)) continue;
      const trigger = TRIGGERS.get(textIn(given, "type"));
      const settings = { ...settingsOf(given), ...(yield* this.#login(given, namespace)) };
      const value =
        trigger === undefined
          ? err(`the simulation does not measure triggers of type ${textIn(given, "type")}`)
          : yield* trigger.measure(settings, { call: this.#call, client: this.#client, namespace });
      values.set(metricName(given, i, namespace).toLowerCase(), value);
      if (value.ok) isActive ||= value.value > Number(settings[trigger?.activation ?? ""] ?? 0);
      else problem ??= value.error;
    }
    const { now } = this.#call.process;
    const before = this.#readings.get(objectKey(scaled));
    if (before !== undefined && now < before.polled + numberAt(scaled.spec, "pollingInterval", 30) * SECOND)
      return { ...before, values };
    const reading = {
      values,
      problem,
      isActive,
      lastActive: isActive ? now : before?.lastActive,
      polled: now,
    };
    if (problem !== undefined)
      this.#recorder.event(objectRef(scaled), "Warning", "KEDAScalerFailed", problem);
    if (isActive || problem === undefined) yield* this.#switch(scaled, reading);
    return reading;
  }

  /** Reads a trigger's authentication settings from Secrets. */
  *#login(trigger: InputFields, namespace: string): Task<Settings> {
    const name = textAt(trigger, "authenticationRef.name", "");
    const login = name === "" ? undefined : yield* this.#client.get(LOGINS, namespace, name, { quiet: true });
    const settings: Record<string, string> = {};
    for (const ref of login?.ok ? recordsIn(at(login.value.spec, "secretTargetRef")) : []) {
      const secret = yield* this.#client.get(secrets, namespace, textIn(ref, "name"), { quiet: true });
      const coded = secret.ok ? textIn(secret.value.data, textIn(ref, "key")) : "";
      settings[textIn(ref, "parameter")] = decodeBase64(coded) ?? "";
    }
    return settings;
  }

  /** Scales from and to zero, which the HPA does not handle. */
  *#switch(scaled: Custom, { isActive, lastActive, polled }: Reading): Task {
    const { apiVersion, kind, name } = targetOf(scaled);
    const { namespace } = scaled.metadata;
    const def: ResourceDefinition = kind === "StatefulSet" ? statefulSets : deployments;
    const found = yield* this.#client.get(def, namespace, name, { quiet: true });
    if (!found.ok || kind !== def.kind) return;
    const have = numberAt(found.value, "spec.replicas", 1);
    const least = numberAt(scaled.spec, "minReplicaCount", 0);
    const cooldown = numberAt(scaled.spec, "cooldownPeriod", 300) * SECOND;
    const isIdle = !isActive && (lastActive === undefined || polled > lastActive + cooldown);
    const replicas = isIdle && least === 0 ? 0 : have || Math.max(least, isActive ? 1 : 0);
    if (replicas === have) return;
    const body = { spec: { replicas } };
    const done = yield* this.#client.patch(def, namespace, name, {
      type: "merge",
      body,
      subresource: "scale",
    });
    if (!done.ok) return;
    const [reason, verb] = replicas === 0 ? ["Deactivated", "Deactivated"] : ["Activated", "Scaled"];
    const what = `${verb} ${apiVersion}.${kind} ${namespace}/${name} from ${have} to ${replicas}`;
    this.#recorder.event(objectRef(scaled), "Normal", `KEDAScaleTarget${reason}`, what);
  }
}
