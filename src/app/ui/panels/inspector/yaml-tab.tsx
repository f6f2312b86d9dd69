/** The inspector's YAML tab: the live object, or the editor while there is a draft. */
import { useEffect, useEffectEvent, type ReactNode } from "react";
import { inspectorMessages } from "../../../i18n/inspector";
import { formMessages } from "../../../i18n/forms";
import { text } from "../../../i18n/text";
import { titleText } from "../../../i18n/views";
import { editsOnlyFiles } from "../../core/actions/file-editors";
import { openInFilesAction } from "../../core/actions/open-in-files";
import { contextOf, perform } from "../../core/actions/registry";
import { Button } from "../../core/components/button";
import { lazyComponent } from "../../core/components/lazy-component";
import { Loading } from "../../core/components/loading";
import { entityMark } from "../../core/navigation/entity-mark";
import { useLayer } from "../../core/navigation/navigation";
import { toYaml } from "../../core/components/to-yaml";
import { enterValue, useDrafts } from "./forms/drafts";
import type { EditorProps } from "./forms/edit-form";
import { restoreYamlDraft } from "./forms/stored-yaml";
import { editablePart } from "./forms/yaml-draft";
import { whatIfHandlersOf } from "./what-if-handlers";
import { YamlView } from "./yaml-view";
import { TrackedSuspense } from "../../core/components/pending-parts";

const YamlEditor = lazyComponent(() => import("./forms/yaml-editor").then((m) => m.YamlEditor));

export function YamlTab({ entity, found }: EditorProps): ReactNode {
  const draftKey = `yaml ${entityMark(entity.kind, entity.id)}`;
  const draft = useDrafts((drafts) => drafts[draftKey]);
  const restore = useEffectEvent((key: string, exists: boolean) =>
    restoreYamlDraft(key, exists ? found?.object : undefined),
  );
  const isFound = Boolean(found?.object);
  useEffect(() => void restore(draftKey, isFound), [draftKey, isFound]);
  const edit = (): void => {
    if (restoreYamlDraft(draftKey, found?.object)) return;
    const base = editablePart(found?.object);
    enterValue(draftKey, base, "yaml", toYaml(base));
  };
  const field = useLayer("inspector")?.field;
  const startEditing = useEffectEvent(() => {
    if (found?.object && draft?.values.yaml === undefined) edit();
  });
  useEffect(() => {
    if (field !== undefined) startEditing();
  }, [field]);
  const isReadOnly = editsOnlyFiles();
  if (draft?.values.yaml !== undefined && !isReadOnly)
    return (
      <TrackedSuspense fallback={<Loading />}>
        <YamlEditor draftKey={draftKey} draft={draft} live={found?.object} field={field} />
      </TrackedSuspense>
    );
  if (!found?.object)
    return <p className="text-mut">{found ? inspectorMessages().noYaml : text.inspector.gone}</p>;
  const context = contextOf(entity);
  return (
    <>
      <div className="mb-2 flex flex-wrap items-center gap-2" hidden={isReadOnly}>
        <Button className="flex-none" data-action="edit-yaml" onClick={edit}>
          {formMessages().editYaml}
        </Button>
        {openInFilesAction.shown?.(context) && (
          <Button
            className="flex-none"
            data-action="open-in-files"
            onClick={() => perform(openInFilesAction, context)}
          >
            {openInFilesAction.label(context)}
          </Button>
        )}
        <p role="status" className="text-xs text-mut" data-result>
          {draft?.result?.text}
        </p>
      </div>
      <YamlView
        object={found.object}
        label={`${text.inspector.tabs.yaml}: ${titleText(found)}`}
        whatIfHandlers={whatIfHandlersOf(entity)}
      />
    </>
  );
}
