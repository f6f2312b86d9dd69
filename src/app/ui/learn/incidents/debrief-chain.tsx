/** The links from a fault's cause to its symptom, each with a command and its output. */
import { clsx } from "clsx";
import { ArrowDown, Check } from "lucide-react";
import { useMemo, type ReactNode } from "react";
import { excerptOf, hasMark, markLines, type OutputLine } from "../../../../shared/text/marked-output";
import { incidentMessages } from "../../../i18n/incidents";
import { slideMessages } from "../../../i18n/slide";
import type { IncidentStart } from "../../../incidents/results";
import type { IncidentPart } from "../../../lessons/format/incident";
import { Button } from "../../core/components/button";
import { withCodeSpans } from "../../core/components/code-spans";
import { isTable, narrowTable, withoutPadding } from "../../core/components/command-output";
import { MarkedText } from "../../core/components/marked-text";
import { causeChanges, machineCommands, type CauseChange, type FieldChange } from "./changes";
import type { ShownLink } from "./debrief-model";
import { objectLabel } from "./parts/cause-choices";
import type { TypedLine } from "./parts/typed-lines";

const valueText = (value: unknown): string =>
  typeof value === "string" && value !== "" ? value : JSON.stringify(value);

function Field({ path, before, after }: FieldChange): ReactNode {
  const words = incidentMessages().debrief;
  return (
    <div>
      <code translate="no">{path}: </code>
      {before !== undefined && (
        <>
          <del className="text-mut" translate="no">
            <code>{valueText(before)}</code>
          </del>
          <span aria-hidden> → </span>
          <span className="sr-only"> {words.becomes} </span>
        </>
      )}
      <ins className="font-bold text-(--bad-text) no-underline">
        {after === undefined ? (
          words.removed
        ) : (
          <code translate="no" className="font-bold">
            {valueText(after)}
          </code>
        )}
      </ins>
    </div>
  );
}

const ObjectChange = ({ id, effect, fields }: CauseChange): ReactNode => (
  <div className="flex flex-wrap items-baseline gap-x-3" data-cause-change={id}>
    <small>
      <span translate="no">{objectLabel(id)}</span>
      {effect !== "changed" && `: ${incidentMessages().debrief.effects[effect]}`}
    </small>
    <div className="min-w-0">
      {fields.map((field) => (
        <Field key={field.path} {...field} />
      ))}
    </div>
  </div>
);

/** A log repeats its lines, and a table has one for each pod. */
const MAX_MARKED_LINES = 3;
const MAX_LINE_LENGTH = 400;

/** The marked lines with their headings. Of many, the first that shows each mark is among them. */
function excerpt(output: string, marks: readonly string[]): ReturnType<typeof excerptOf> {
  const lines = markLines(output, marks);
  const marked = lines.filter(hasMark);
  const firsts = marks.flatMap(
    (mark) => marked.find(({ text }) => markLines(text, [mark]).some(hasMark)) ?? [],
  );
  const kept = new Set<OutputLine>(marked.length > MAX_MARKED_LINES ? firsts : marked);
  const plain = ({ text }: OutputLine): OutputLine => ({
    text,
    runs: [{ text: text.slice(0, MAX_LINE_LENGTH), isMarked: false }],
  });
  const rows = excerptOf(
    lines.map((line) => (kept.has(line) || !hasMark(line) ? line : plain(line))),
    1,
  );
  return rows.filter((row, index) => typeof row !== "number" || (index > 0 && index < rows.length - 1));
}

function Output({
  output,
  marks,
}: {
  readonly output: string;
  readonly marks: readonly string[];
}): ReactNode {
  const rows = useMemo(() => excerpt(narrowTable(output), marks), [output, marks]);
  const keepsColumns = isTable(rows.flatMap((row) => (typeof row === "number" ? [] : row.text)));
  return (
    <pre translate="no" data-link-output>
      {rows.map((row, index) => (
        <div key={index}>
          {typeof row === "number" ? (
            <span className="text-mut">{slideMessages().omittedLines(row)}</span>
          ) : (
            <MarkedText runs={keepsColumns ? row.runs : row.runs.map(withoutPadding)} />
          )}
        </div>
      ))}
    </pre>
  );
}

interface LinkProps {
  readonly link: ShownLink;
  readonly lines: readonly TypedLine[];
  readonly isPending: boolean;
}

function Evidence({ link: { command, marks, output, seenBy }, lines, isPending }: LinkProps): ReactNode {
  const words = incidentMessages().debrief;
  return (
    <>
      <div className="flex flex-wrap items-baseline gap-x-4">
        <code translate="no" className="min-w-0 text-mut">
          $ {command}
        </code>
        {seenBy === "none" && <small>{words.notSeen}</small>}
        {typeof seenBy === "object" && (
          <span className="text-smaller font-semibold text-good" title={seenBy.text}>
            <Check className="mr-0.5 inline size-[1em]" aria-hidden />
            {words.seenBy(lines.indexOf(seenBy) + 1)}
          </span>
        )}
      </div>
      {output ? <Output output={output.output} marks={marks} /> : isPending && <small>{words.running}</small>}
      {output?.isAfterRepair && <small>{words.afterRepair}</small>}
    </>
  );
}

interface Props extends Omit<LinkProps, "link"> {
  readonly part: IncidentPart;
  readonly start: IncidentStart;
  readonly links: readonly ShownLink[];
  readonly onReplay: () => void;
}

export function DebriefChain({ part, start, links, onReplay, ...rest }: Props): ReactNode {
  const words = incidentMessages().debrief;
  const changes = useMemo(() => causeChanges(part, start), [part, start]);
  const injection = (
    <>
      {changes.map((change) => (
        <ObjectChange key={change.id} {...change} />
      ))}
      {changes.length === 0 &&
        machineCommands(part, start).map((line, index) => (
          <div key={index}>
            <small>{words.injectedBy} </small>
            <code translate="no">{line}</code>
          </div>
        ))}
    </>
  );
  return (
    <ol className="grid grid-cols-1" aria-label={part.title}>
      {links.map((link, index) => (
        <li key={index} data-link data-seen={link.seenBy && link.seenBy !== "none"}>
          {index > 0 && <ArrowDown className="ml-[2em] size-[1.25em] text-mut" aria-hidden />}
          <div
            className={clsx(
              "grid grid-cols-1 gap-0.5 rounded-lg bg-card px-[0.9em] py-[0.45em] wrap-anywhere",
              link.isCause ? "border-2 border-bad" : "border border-line2",
            )}
          >
            <div className="flex flex-wrap items-baseline justify-between gap-x-3">
              <strong className="min-w-0 text-larger/snug">{withCodeSpans(link.text)}</strong>
              {link.isCause && (
                <Button
                  tone="plain"
                  className="-mx-2.5 text-smaller phone:hidden"
                  data-action="replay-cause"
                  onClick={onReplay}
                >
                  {words.showInPicture}
                </Button>
              )}
            </div>
            {link.isCause && injection}
            <Evidence link={link} {...rest} />
          </div>
        </li>
      ))}
    </ol>
  );
}
