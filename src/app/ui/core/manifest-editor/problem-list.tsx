/** Lists the problems below an editor. A click goes to the line. */
import { clsx } from "clsx";
import { CircleX, TriangleAlert } from "lucide-react";
import type { ReactNode } from "react";
import type { ToolInput } from "../../../../shared/contracts/manifests";
import { fileMessages } from "../../../i18n/files";
import { isSevere, type EditorProblem, type FileLine } from "./editor-problem";

const MAX_LISTED = 50;

interface Props {
  readonly problems: readonly EditorProblem[];
  /** The file in the editor. Its problems come first, and without its name. */
  readonly file: string;
  readonly onChoose: (place: FileLine) => void;
}

export function LineLink({
  place,
  onChoose,
}: Pick<Props, "onChoose"> & { readonly place: FileLine }): ReactNode {
  return (
    <button type="button" className="line-link" onClick={() => onChoose(place)}>
      {fileMessages().lineIn(place.file, place.line)}
    </button>
  );
}

function Row({
  problem,
  file,
  onChoose,
}: Omit<Props, "problems"> & { readonly problem: EditorProblem }): ReactNode {
  const { line, lineIn, severities, valueFrom } = fileMessages();
  const Icon = isSevere(problem) ? CircleX : TriangleAlert;
  const colour = isSevere(problem) ? "text-bad" : "text-gold";
  return (
    <li data-file-problem={problem.line} data-severity={problem.severity}>
      <button
        type="button"
        className={clsx(
          "flex min-h-6 w-full gap-[0.4em] px-[0.8em] py-[0.2em] text-left -outline-offset-2 hover:bg-card2",
          problem.origin === "file" && colour,
        )}
        onClick={() => onChoose(problem)}
      >
        <Icon
          size="1em"
          className={clsx("mt-[0.18em] flex-none", colour)}
          role="img"
          aria-label={severities[problem.severity]}
        />
        <span className="min-w-0 wrap-anywhere">
          <b className="font-semibold">
            {problem.file === file ? line(problem.line) : lineIn(problem.file, problem.line)}
          </b>
          {" · "}
          {problem.message}
        </span>
      </button>
      {problem.related && problem.related.length > 0 && (
        <p className="related-lines">
          {valueFrom}
          {problem.related.map((place, index) => (
            <LineLink key={index} place={place} onChoose={onChoose} />
          ))}
        </p>
      )}
    </li>
  );
}

const HEADING = "px-[0.93em] text-smaller font-semibold text-mut";

function Group({
  problems,
  origin,
  hasHeading,
  ...row
}: Props & { readonly origin: "file" | "cluster"; readonly hasHeading: boolean }): ReactNode {
  const words = fileMessages();
  const own = problems
    .filter((problem) => problem.origin === origin)
    .toSorted((a, b) => Number(b.file === row.file) - Number(a.file === row.file));
  if (own.length === 0) return null;
  return (
    <div className="relative py-[0.25em] leading-[1.35]">
      {hasHeading && (
        <p className={HEADING} aria-hidden>
          {words.problems[origin]}
        </p>
      )}
      <ul aria-label={words.problems[origin]}>
        {own.slice(0, MAX_LISTED).map((problem, index) => (
          <Row key={index} problem={problem} {...row} />
        ))}
        {own.length > MAX_LISTED && (
          <li className="px-[0.8em] text-mut">{words.moreProblems(own.length - MAX_LISTED)}</li>
        )}
      </ul>
    </div>
  );
}

export function ProblemList(props: Props): ReactNode {
  const words = fileMessages();
  const earlier = props.problems.filter(({ origin }) => origin === "earlier");
  const current = props.problems.filter(({ origin }) => origin !== "earlier");
  const errors = current.filter(({ severity }) => severity === "error").length;
  return (
    <>
      {/* The messages change with each key, so only their number is announced. */}
      <p role="status" className="sr-only">
        {words.counts(errors, current.length - errors)}
      </p>
      <Group {...props} origin="file" hasHeading={props.problems.some(({ origin }) => origin !== "file")} />
      <Group {...props} origin="cluster" hasHeading />
      {earlier.length > 0 && (
        <details>
          <summary className={clsx(HEADING, "cursor-pointer py-1 -outline-offset-2")}>
            {words.earlierProblems(earlier.length)}
          </summary>
          <ul className="grid gap-[0.3em] px-[0.8em] pb-[0.3em] text-mut wrap-anywhere">
            {earlier.slice(0, MAX_LISTED).map(({ message }, index) => (
              <li key={index}>{message}</li>
            ))}
          </ul>
        </details>
      )}
    </>
  );
}

/** Names a file that is input for Helm or Kustomize, and the command that reads it. */
export const ToolNote = (props: Pick<ToolInput, "tool"> & { readonly command: string }): ReactNode => (
  <p className="px-[0.8em] py-[0.45em] leading-[1.35] text-mut">
    {fileMessages().tools[props.tool]}{" "}
    <code translate="no" className="mono text-ink wrap-anywhere">
      {props.command}
    </code>
  </p>
);
