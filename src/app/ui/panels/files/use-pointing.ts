/** The editor and the picture point at each other. */
import { useEffect, useEffectEvent, useState } from "react";
import type { ManifestObject, ManifestReport } from "../../../../shared/contracts/manifests";
import type { FieldToCheck } from "../../../../shared/contracts/request-trace";
import { registerFileEditor } from "../../core/actions/file-editors";
import { entityMark, entityOfMark, type Entity } from "../../core/navigation/entity-mark";
import { useNavigation, useViewName } from "../../core/navigation/navigation";
import { currentScene, sceneOf, useCluster } from "../../core/scene/cluster-store";
import { highlight, useUi } from "../../core/settings/ui-store";
import { keyOf, lineOfField } from "../../core/files/object-lines";
import { entitiesOf, objectAt, objectOf, podsOf } from "./object-entities";
import { revealLines, usePanel } from "./panel-store";

/** A file keeps its objects while it does not parse, so that the outline does not flicker during typing. */
export function useStableObjects(report: ManifestReport | undefined): readonly ManifestObject[] {
  const [last, setLast] = useState({ report, objects: report?.objects ?? [] });
  if (report && report !== last.report) {
    const errors = report.problems.filter(
      ({ fault, severity }) => fault.stage === "syntax" && severity === "error",
    );
    const broken = new Set(errors.map(({ file }) => file));
    const kept = last.objects.filter(({ file }) => broken.has(file));
    const keptFiles = new Set(kept.map(({ file }) => file));
    setLast({ report, objects: [...report.objects.filter(({ file }) => !keptFiles.has(file)), ...kept] });
  }
  return last.objects;
}

/** Makes the picture's Edit buttons go to the line of the field. */
export function useFieldLines(objects: readonly ManifestObject[]): void {
  const onEdit = useEffectEvent((check: FieldToCheck) => {
    const object = objects.findLast((one) => keyOf(one) === keyOf(check));
    if (object) revealLines(object.file, { line: lineOfField(object, check.field), takesFocus: true });
    return object !== undefined;
  });
  useEffect(() => registerFileEditor({ showField: (check) => onEdit(check) }), []);
}

/** Outlines the object at the cursor, unless the pointer is on something else. */
export function useOutline(objects: readonly ManifestObject[], file: string): void {
  const object = usePanel(({ cursor }) =>
    cursor?.file === file ? objectAt(objects, file, cursor.line) : undefined,
  );
  const isMap = useViewName() === "machines";
  // A string, so that a frame which changes none of them renders nothing.
  const marks = useCluster((state) => {
    const scene = sceneOf(state);
    const all =
      object && scene ? [...entitiesOf(object, scene), ...(isMap ? podsOf(object, scene) : [])] : [];
    return all.map(({ kind, id }) => entityMark(kind, id)).join("\n");
  });
  useEffect(() => {
    if (marks === "") return undefined;
    const entities = marks.split("\n").flatMap((mark) => entityOfMark(mark) ?? []);
    highlight(entities);
    const unsubscribe = useUi.subscribe(({ pointed }) => pointed === null && highlight(entities));
    return () => {
      unsubscribe();
      if (useUi.getState().pointed === entities) highlight(null);
    };
  }, [marks]);
}

/** Shows the lines of each object that the user selects, or had selected when the folder opened. */
export function useSelectedLines(objects: readonly ManifestObject[], isChecked: boolean): void {
  const onSelected = useEffectEvent((entity: Entity) => {
    const scene = currentScene();
    const object = scene && objectOf(entity, objects, scene);
    // Another tab has another editor, and typing must not go on as shortcuts.
    const takesFocus = Boolean(document.activeElement?.closest("[data-files-panel] .cm-editor"));
    if (object) revealLines(object.file, { line: object.firstLine, takesFocus, scrollsTo: "start" });
  });
  useEffect(() => {
    const { selected } = useNavigation.getState();
    if (isChecked && selected) onSelected(selected);
  }, [isChecked]);
  useEffect(
    () =>
      useNavigation.subscribe(
        ({ selected }, before) => selected && selected !== before.selected && onSelected(selected),
      ),
    [],
  );
}
