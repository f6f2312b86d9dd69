/** Kyverno generate rules, which create objects for trigger objects. */
import type { Namespace } from "../kit/api";
import type { Informer, RestClient } from "../kit/client";
import type { Task } from "../kit/kernel";
import type { Custom } from "../kit/operands";
import { definedAs, reviewOf } from "../kit/policy-engine";
import { at, isRecord, recordsIn, textIn } from "../kit/shared";
import { hasSubset } from "../kit/subset";
import { concerns, kindsIn } from "./match";
import { filledIn, VariableError } from "./variables";

const TRIGGER = "generate.kyverno.io/trigger-uid";

/** Generates a policy's objects for each matching trigger created after the policy. */
export function* generateFor(client: RestClient, policy: Custom, namespaces: Informer<Namespace>): Task {
  for (const rule of recordsIn(at(policy.spec, "rules"))) {
    const generate = rule["generate"];
    if (!isRecord(generate)) continue;
    const old = generate["generateExisting"] === true || at(policy.spec, "generateExisting") === true;
    for (const kind of kindsIn(rule)) {
      const def = definedAs(undefined, kind.split("/").at(-1) ?? "");
      if (def === undefined) continue;
      const found = yield* client.list(def, policy.metadata.namespace, { quiet: true, resourceVersion: "0" });
      for (const object of found.ok ? found.value.items : []) {
        const review = reviewOf(def, object);
        const home = namespaces.get(review.namespace);
        const isNew = (object.metadata.creationTimestamp ?? "") >= (policy.metadata.creationTimestamp ?? "");
        if (
          (!isNew && !old) ||
          object.metadata.deletionTimestamp !== undefined ||
          !concerns(rule, review, home)
        )
          continue;
        yield* make(client, policy, textIn(rule, "name"), generate, review);
      }
    }
  }
}

function* make(
  client: RestClient,
  { metadata }: Custom,
  rule: string,
  generate: Readonly<Record<string, unknown>>,
  review: ReturnType<typeof reviewOf>,
): Task {
  let wanted: unknown;
  try {
    wanted = filledIn(generate, { request: review });
  } catch (e) {
    if (e instanceof VariableError) return;
    throw e;
  }
  const name = textIn(wanted, "name");
  const [group, version] = textIn(wanted, "apiVersion").split("/");
  const def = definedAs(version === undefined ? "" : group, textIn(wanted, "kind"));
  if (def === undefined) return;
  const namespace = def.namespaced ? textIn(wanted, "namespace") : undefined;
  const source = at(wanted, "clone");
  let data = at(wanted, "data");
  if (isRecord(source)) {
    const found = yield* client.get(def, textIn(source, "namespace"), textIn(source, "name"), {
      quiet: true,
    });
    if (!found.ok) return;
    const { metadata: its, ...rest } = found.value;
    data = { ...rest, metadata: { labels: its.labels ?? {} } };
  }
  const labels = {
    "app.kubernetes.io/managed-by": "kyverno",
    "generate.kyverno.io/policy-name": metadata.name,
    "generate.kyverno.io/rule-name": rule,
    [TRIGGER]: review.uid,
  };
  const own = at(data, "metadata.labels");
  const body = {
    ...(isRecord(data) ? data : {}),
    apiVersion: def.apiVersion,
    kind: def.kind,
    metadata: {
      ...(namespace === undefined ? {} : { namespace }),
      name,
      labels: { ...(isRecord(own) ? own : {}), ...labels },
    },
  };
  const known = yield* client.get(def, namespace, name, { quiet: true });
  if (!known.ok) yield* client.create(def, namespace, body);
  else if (generate["synchronize"] === true && !hasSubset(known.value, body))
    yield* client.patch(def, namespace, name, { type: "merge", body });
}
