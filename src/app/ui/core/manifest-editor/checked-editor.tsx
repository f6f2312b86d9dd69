/** An editor of one text, with its problems below it. */
import { useMemo, useState, type ReactNode } from "react";
import { forAnyFile, mayBeManifest } from "./any-file";
import { reportedProblems } from "./editor-problem";
import type { EditorOptions } from "./editor-view";
import { ManifestEditor, type CursorRequest } from "./manifest-editor";
import { ProblemList, ToolNote } from "./problem-list";
import { toolCommand } from "./tool-command";
import { useShownReport } from "./use-shown-report";

interface Props extends EditorOptions {
  readonly name: string;
  /** An `update` replaces stored objects. A `file` need not be a manifest. */
  readonly purpose: "update" | "file";
  /** Finds the line at which the cursor starts. */
  readonly firstLine?: (() => number) | undefined;
}

const MESSAGES =
  "sticky bottom-0 max-h-[min(9em,30vh)] flex-none overflow-auto border-line bg-bg2 has-[ul,code]:border-t";

export function CheckedEditor({ name, purpose, firstLine, ...options }: Props): ReactNode {
  const { text } = options;
  const isUpdate = purpose === "update";
  const files = useMemo(() => [{ name, text }], [name, text]);
  const { checked, onTyping } = useShownReport(files, name, isUpdate);
  const problems = useMemo(
    () => (checked ? reportedProblems(isUpdate ? checked.report : forAnyFile(checked)) : []),
    [checked, isUpdate],
  );
  const [request, setRequest] = useState<CursorRequest>(() => ({ line: firstLine?.(), takesFocus: true }));
  const [input] = checked?.report.toolInputs ?? [];
  return (
    <>
      <ManifestEditor
        {...options}
        hasHelp={isUpdate || mayBeManifest(name, text)}
        problems={checked?.files === files ? problems : undefined}
        request={request}
        onTyping={onTyping}
      />
      <div className={MESSAGES}>
        {input && <ToolNote tool={input.tool} command={toolCommand(input, [], ".")} />}
        <ProblemList
          problems={problems}
          file={name}
          onChoose={(one) => setRequest({ line: one.line, takesFocus: true })}
        />
      </div>
    </>
  );
}
