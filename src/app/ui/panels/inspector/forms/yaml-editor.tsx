/** Edits an object as YAML, and replaces it with the result. */
import { useMemo, useRef, type ReactNode } from "react";
import { isNode, parseDocument } from "yaml";
import { formMessages } from "../../../../i18n/forms";
import { StorageNote } from "../../../core/editor-drafts/storage-note";
import { CheckedEditor } from "../../../core/manifest-editor/checked-editor";
import { ApplyForm } from "./apply-form";
import { enterValue, useDrafts, type Draft } from "./drafts";
import { yamlEditLine } from "./edit-command";
import { DeletedNote } from "./edit-form";
import { textOf } from "./fields";
import { pathOf } from "./object-path";
import { parseDraft } from "./yaml-draft";

interface YamlEditorProps {
  readonly draftKey: string;
  readonly draft: Draft;
  /** The stored object, if it still exists. */
  readonly live: unknown;
  /** The path of the field at which the cursor starts. */
  readonly field: string | undefined;
}

/** The line of a field in the text, falling back to its nearest parent. */
function lineOf(yaml: string, field: string): number {
  const parsed = parseDocument(yaml);
  const nodes = pathOf(field).map((_, at, path) => parsed.getIn(path.slice(0, at + 1), true));
  return yaml.slice(0, nodes.findLast(isNode)?.range?.[0] ?? 0).split("\n").length;
}

export function YamlEditor({ draftKey, draft, live, field }: YamlEditorProps): ReactNode {
  const parent = useRef<HTMLDivElement>(null);
  const text = textOf(draft.values.yaml);
  const form = (): HTMLFormElement | null | undefined => parent.current?.closest("form");
  const keys = {
    "Mod-s": () => form()?.requestSubmit(),
    // Tab indents, so Escape moves the focus out of the editor.
    Escape: () => form()?.querySelector<HTMLElement>("[type=submit]")?.focus(),
  };
  const parsed = useMemo(() => parseDraft(text, draft.base), [text, draft.base]);
  const after = "object" in parsed ? parsed.object : draft.base;
  const error = "error" in parsed ? parsed.error : draft.result?.isOk ? undefined : draft.result?.text;
  return (
    <ApplyForm
      draftKey={draftKey}
      draft={draft}
      before={draft.base}
      after={after}
      line={yamlEditLine(draft.base, after, live)}
      error={error}
    >
      {!live && <DeletedNote />}
      <StorageNote editor={draftKey} />
      <p className="text-xs text-mut">{formMessages().yamlKeys}</p>
      <div ref={parent} className="min-w-0 text-sm" data-yaml-editor>
        <CheckedEditor
          key={`${draftKey} ${field}`}
          name="object.yaml"
          purpose="update"
          text={text}
          label={formMessages().editYaml}
          keys={keys}
          firstLine={field === undefined ? undefined : () => lineOf(text, field)}
          onChange={(changed) => enterValue(draftKey, useDrafts.getState()[draftKey]?.base, "yaml", changed)}
        />
      </div>
    </ApplyForm>
  );
}
