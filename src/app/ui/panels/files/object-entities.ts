/** Relates the objects in a folder to the entities of the picture. */
import type { ManifestObject } from "../../../../shared/contracts/manifests";
import type { Scene } from "../../../worker/protocol/protocol";
import { entityToEdit } from "../../core/actions/edit-field";
import type { Entity } from "../../core/navigation/entity-mark";
import { keyOf } from "../../core/files/object-lines";

/** The ids under which a view may draw the object. A built-in resource is named without its group. */
export function entitiesOf(object: ManifestObject, scene: Scene): readonly Entity[] {
  const { resource, namespace, name } = object;
  const key = namespace ? `${namespace}/${name}` : name;
  const drawn = entityToEdit({ ...object, field: "" }, scene);
  const resources = new Set([resource, ...resource.split(".", 1)]);
  return [
    ...(drawn ? [drawn] : []),
    ...[...resources].map((one): Entity => ({ kind: "object", id: `${one}/${key}` })),
  ];
}

/** The map draws a workload only as its pods. */
export const podsOf = (object: ManifestObject, scene: Scene): readonly Entity[] =>
  scene.workloads[keyOf(object)]?.pods.map((id) => ({ kind: "pod", id })) ?? [];

/** The object that describes an entity. For a pod, that is usually its workload. */
export function objectOf(
  entity: Entity,
  objects: readonly ManifestObject[],
  scene: Scene,
): ManifestObject | undefined {
  const owner = entity.kind === "pod" ? scene.pods[entity.id]?.workload : undefined;
  return objects.findLast(
    (object) =>
      owner === keyOf(object) ||
      entitiesOf(object, scene).some(({ kind, id }) => kind === entity.kind && id === entity.id),
  );
}

/** The object at a line. The lines between two objects belong to the first. */
export const objectAt = (
  objects: readonly ManifestObject[],
  file: string,
  line: number,
): ManifestObject | undefined =>
  objects.findLast((object) => object.file === file && object.firstLine <= line) ??
  objects.find((object) => object.file === file);
