/** A task's hints, one at a time, and its solution last. Nothing here writes to the student's files. */
import { diffLines, type Change } from "diff";
import { useDeferredValue, useMemo, useState, type ReactNode } from "react";
import type { ManifestFile } from "../../../../shared/contracts/manifests";
import { labMessages } from "../../../i18n/labs";
import type { Task } from "../../../lessons/format/lab";
import { attempt } from "../../core/actions/requests";
import { Button, ignoreDoubleClick } from "../../core/components/button";
import { copyText } from "../../core/components/copy-text";
import { ARROW_MASK, hangingIndent, indentationOf, WRAPPED_LINE } from "../../core/components/hanging-indent";
import { intoView } from "../../core/hooks/into-view";
import { openedHintsOf, recordHints } from "../../core/labs/lab-progress";
import { useProgress } from "../../core/progress/progress-store";
import { counterpartOf } from "./counterpart";
import { showSolution, useLab } from "./lab-store";
import { LabText } from "./lab-text";

/** A comparison is repeated during typing. */
const DIFF_TIMEOUT_MS = 30;
const MAX_COMPARED_CHARS = 30_000;

interface Props {
  readonly task: Task;
}

const useLabKey = (): string => useLab(({ loaded }) => loaded?.key ?? "");

function useHintCount({ id }: Task): number {
  const lab = useLabKey();
  return useProgress((progress) => openedHintsOf(lab, id, progress));
}

const useShowsSolution = ({ id }: Task): boolean => useLab(({ solutions }) => solutions.includes(id));

export function Hints({ task }: Props): ReactNode {
  const hints = task.hints.slice(0, useHintCount(task));
  return (
    <div className="grid w-full grid-cols-1 gap-2 empty:absolute empty:w-0" role="log">
      {hints.map((hint, index) => (
        <div key={index} className="border-l-3 border-line2 pl-2.5" data-hint={index + 1}>
          <small>{labMessages().hintNumber(index + 1, task.hints.length)}</small>
          <LabText text={hint} />
        </div>
      ))}
    </div>
  );
}

export function HelpButton({ task }: Props): ReactNode {
  const words = labMessages();
  const lab = useLabKey();
  const count = useHintCount(task);
  const showsSolution = useShowsSolution(task);
  const { id, hints, solution } = task;
  const isHint = count < hints.length;
  const isExhausted = !isHint && solution.length === 0;
  if (isExhausted && count === 0) return null;
  const hintLabel = count === 0 ? words.hint : words.nextHint;
  const solutionLabel = showsSolution ? words.hideSolution : words.showSolution;
  return (
    <Button
      data-action={isHint || isExhausted ? "lab-hint" : "lab-solution"}
      aria-disabled={isExhausted}
      onClick={(event) => {
        const button = event.currentTarget;
        if (!isExhausted)
          ignoreDoubleClick(() =>
            isHint ? recordHints(lab, id, count + 1) : showSolution(id, !showsSolution),
          )(event);
        if (isHint) requestAnimationFrame(() => intoView(button));
      }}
    >
      {isHint || isExhausted ? hintLabel : solutionLabel}
    </Button>
  );
}

const Code = ({ label, children }: { readonly label: string; readonly children: ReactNode }): ReactNode => (
  <pre translate="no" role="group" aria-label={label} tabIndex={0} className="overflow-auto wrap-anywhere">
    {children}
  </pre>
);

/** Long lines wrap as in the editor. @param sign starts each line */
function Lines({ text, sign = "" }: { readonly text: string; readonly sign?: string }): ReactNode {
  return text.split(/(?<=\n)/).map((line, at) => {
    const indentation = indentationOf(line);
    const indent = hangingIndent(sign.length + indentation);
    const style = { paddingLeft: indent, "--indent": indent, "--arrow": ARROW_MASK };
    const start = indentation + Number(/[!-~]/.test(line.charAt(indentation)));
    return (
      <div key={at} className={WRAPPED_LINE} style={style}>
        <span className="whitespace-pre">{sign + line.slice(0, start)}</span>
        {line.slice(start)}
      </div>
    );
  });
}

interface FileProps {
  readonly file: ManifestFile;
  readonly files: readonly ManifestFile[];
}

const withFinalNewline = (text: string): string => text.trimEnd() && `${text.trimEnd()}\n`;

function changesOf({ file, files }: FileProps): readonly Change[] | undefined {
  const own = counterpartOf(file, files);
  if (own.length > MAX_COMPARED_CHARS) return undefined;
  return diffLines(withFinalNewline(own), withFinalNewline(file.text), { timeout: DIFF_TIMEOUT_MS });
}

function Comparison({ file, files: latest }: FileProps): ReactNode {
  const words = labMessages();
  const files = useDeferredValue(latest);
  const changes = useMemo(() => changesOf({ file, files }), [file, files]);
  if (!changes) return <small>{words.tooDifferent}</small>;
  if (changes.every(({ added, removed }) => !added && !removed)) return <small>{words.identical}</small>;
  return (
    <>
      <small>{words.comparison}</small>
      <Code label={file.name}>
        {changes.map(({ value, added, removed }, index) => (
          <div key={index} className={added ? "text-good" : removed ? "text-bad" : undefined}>
            <Lines text={value} sign={added ? "+ " : removed ? "- " : "  "} />
          </div>
        ))}
      </Code>
    </>
  );
}

function SolutionFile({ file, files }: FileProps): ReactNode {
  const words = labMessages();
  const [compares, setCompares] = useState(false);
  const [isCopied, setCopied] = useState(false);
  const copy = (): void =>
    attempt(
      words.toClipboard,
      copyText(file.text).then(() => setCopied(true)),
    );
  return (
    <div className="grid grid-cols-1 gap-1">
      <div className="flex flex-wrap items-center gap-1">
        <code translate="no" className="mr-auto">
          {file.name}
        </code>
        <Button aria-pressed={compares} data-action="compare-solution" onClick={() => setCompares(!compares)}>
          {words.compare}
        </Button>
        <Button
          aria-live="polite"
          onClick={copy}
          onPointerLeave={() => setCopied(false)}
          onBlur={() => setCopied(false)}
        >
          {isCopied ? words.copied : words.toClipboard}
        </Button>
      </div>
      {compares ? (
        <Comparison file={file} files={files} />
      ) : (
        <Code label={file.name}>
          <Lines text={file.text} />
        </Code>
      )}
    </div>
  );
}

export function Solution({ task, files }: Props & { readonly files: readonly ManifestFile[] }): ReactNode {
  const words = labMessages();
  return (
    useShowsSolution(task) && (
      <section ref={intoView} className="grid grid-cols-1 gap-2" aria-label={words.solution}>
        <small>{words.solutionNote}</small>
        {task.solution.map((file) => (
          <SolutionFile key={file.name} file={file} files={files} />
        ))}
      </section>
    )
  );
}
