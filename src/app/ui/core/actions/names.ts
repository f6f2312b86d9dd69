import { afterFirst, baseName } from "../../../../shared/text/path";
import { text } from "../../../i18n/text";
import { currentScene } from "../scene/cluster-store";
import type { Entity } from "../navigation/entity-mark";

/** An entity's display name. */
export function nameOf(entity: Entity): string {
  const scene = currentScene();
  switch (entity.kind) {
    case "pod":
      return scene?.pods[entity.id]?.name ?? "";
    case "workload":
      return scene?.workloads[entity.id]?.name ?? baseName(entity.id);
    case "service":
      return scene?.services[entity.id]?.name ?? "";
    case "policy":
      return scene?.policies[entity.id]?.name ?? "";
    case "volume":
      return scene?.volumes[entity.id]?.name ?? "";
    case "object":
      return baseName(entity.id);
    case "link":
      return entity.id.replace("|", " — ").replace("*", text.inspector.everyone);
    case "symbol":
      return afterFirst(entity.id);
    case "host":
    case "process":
      return entity.id;
  }
}
