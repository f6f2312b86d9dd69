/** Stores the drafts of **Edit YAML**, which outlast a reload and their cluster. */
import { readJson } from "../../../../../shared/data/read-json";
import { isRecord } from "../../../../../shared/data/record";
import {
  holdDraft,
  releaseDraft,
  removeHeldDraft,
  useEditorDrafts,
  writeDraft,
} from "../../../core/editor-drafts/draft-store";
import { toYaml } from "../../../core/components/to-yaml";
import { enterValue, useDrafts, type Draft } from "./drafts";
import { resourceArg } from "./kubectl-line";
import { textAt } from "./object-path";

/** Namespace, type and name. Unlike a pod's entity, these stay the same when the object is created again. */
function nameOf(object: unknown): string {
  const namespace = textAt(object, "metadata.namespace");
  return `${resourceArg(object)}${namespace === "" || namespace === "default" ? "" : ` -n ${namespace}`}`;
}

const texts = new WeakMap<object, string>();

function store(key: string, { base, values: { yaml: text } }: Draft): void {
  if (typeof text !== "string" || !isRecord(base)) return removeHeldDraft(key);
  if (!texts.has(base)) texts.set(base, toYaml(base));
  if (text === texts.get(base)) return removeHeldDraft(key);
  if (text === useEditorDrafts.getState().held[key]?.text) return;
  const content = { subject: key, name: nameOf(base), text, base: JSON.stringify(base) };
  writeDraft(key, { editor: "inspector", command: "", input: "", ...content });
}

useDrafts.subscribe((drafts, before) => {
  for (const key of new Set([...Object.keys(before), ...Object.keys(drafts)])) {
    const draft = drafts[key];
    // Only a change of cluster removes a key.
    if (draft === undefined) releaseDraft(key);
    else if (draft.values.yaml !== before[key]?.values.yaml) store(key, draft);
  }
});

/**
 * Continues the newest stored draft of an object, unless its editor is open.
 * @param live the object, if it exists
 * @returns whether the editor is open afterwards
 */
export function restoreYamlDraft(key: string, live: unknown): boolean {
  if (useDrafts.getState()[key]?.values.yaml !== undefined) return true;
  for (const draft of useEditorDrafts.getState().drafts) {
    if (draft.editor !== "inspector" || (live ? draft.name !== nameOf(live) : draft.subject !== key))
      continue;
    const base = readJson(draft.base);
    if (!isRecord(base)) continue;
    holdDraft(key, draft);
    enterValue(key, base, "yaml", draft.text);
    return true;
  }
  return false;
}
