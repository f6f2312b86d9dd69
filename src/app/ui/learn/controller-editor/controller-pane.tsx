/** The pane beside the stage in which the user writes, runs and tests a controller. */
import { clsx } from "clsx";
import { useEffect, useRef, useState, type ReactNode } from "react";
import { editorMessages } from "../../../i18n/controller-editor";
import { SOURCE_FILE, type ControllerProblem } from "../../../../shared/contracts/controller";
import { Button } from "../../core/components/button";
import { useRestoreFocus } from "../../core/hooks/focus";
import { useCluster } from "../../core/scene/cluster-store";
import { useController, useExercise } from "../../core/navigation/controller";
import { useQuery } from "../../core/scene/use-query";
import { addDraftListeners, useDrafts } from "./drafts";
import { Header, replaceWithNotice } from "./header";
import { ExerciseHelp } from "./help";
import {
  editText,
  openFile,
  openSharedCode,
  runCode,
  starterOf,
  testCode,
  usePane,
  useSource,
} from "./pane-store";
import { queryStatus } from "./run";
import { SourceEditor } from "./source-editor";
import { Problem, Status } from "./status";
import { TestResults } from "./tests/test-results";
import { PADDING, ProblemText, Row } from "./parts";
import "./controller-pane.css";

export { TestRunBar } from "./tests/test-run-bar";
export const PaneTestResults = (): ReactNode => <TestResults source={useSource()} onRerun={testCode} />;

function ReadOnlyNote(): ReactNode {
  const { readOnly, takeCode, backToMine } = editorMessages();
  const exercise = useExercise();
  const file = usePane((state) => state.file);
  if (file.text === undefined) return null;
  return (
    <Row className={clsx(PADDING, "controller-note bg-card2")}>
      <span role="status" className="mr-auto font-semibold">
        {readOnly[file.type]}
      </span>
      <Button onClick={() => replaceWithNotice(exercise, file.text)}>{takeCode}</Button>
      <Button onClick={() => openFile({ type: "code" })}>{backToMine}</Button>
    </Row>
  );
}

export function ControllerPane(): ReactNode {
  const messages = editorMessages();
  const exercise = useExercise();
  const marked = useController((state) => state.marked);
  const { file, collapsed, failure } = usePane();
  const isYaml = file.type === "samples";
  const id = isYaml ? "samples" : exercise;
  const name = isYaml ? "samples.yaml" : SOURCE_FILE;
  const draft = useDrafts((drafts) => drafts[id]);
  const content = file.text ?? draft?.text ?? starterOf(id);
  // The controls that recover a failed worker are on the stage.
  const hasFailed = useCluster(({ status, silent }) => status === "broken" || silent);

  const response = useQuery(queryStatus);
  const status = response instanceof Error ? undefined : response;
  const [line, setSyntaxLine] = useState<number>();
  const syntax: ControllerProblem | undefined = line ? { type: "syntax", line, message: "" } : undefined;
  // Once the code has run, the engine's verdict replaces that of the editor's parser.
  const hasRun = status?.source === content;
  const problem = hasRun ? status.problem : syntax;
  const markedLine = marked?.source === content ? marked.line : undefined;

  const runningSource = status?.source;
  useEffect(() => {
    if (runningSource !== undefined) openSharedCode(runningSource);
  }, [runningSource]);

  const pane = useRef<HTMLElement>(null);
  useRestoreFocus();
  useEffect(() => addDraftListeners(), []);
  useEffect(() => pane.current?.focus(), []);
  return (
    <section
      ref={pane}
      className="controller-pane"
      aria-label={messages.label}
      tabIndex={-1}
      data-collapsed={collapsed || hasFailed}
    >
      <Header id={id} name={name} content={content} />
      <ReadOnlyNote />
      <SourceEditor
        key={`${exercise} ${file.type}`}
        text={content}
        label={name}
        isYaml={isYaml}
        readOnly={file.text !== undefined}
        markedLine={markedLine}
        revealedLine={markedLine ?? (hasRun ? problem?.line : undefined)}
        errorLine={problem?.line}
        onChange={(changed) => editText(id, changed)}
        onSyntaxError={setSyntaxLine}
        onRun={runCode}
      />
      <div
        className="max-h-[8em] overflow-auto bg-card2"
        role="status"
        tabIndex={problem || failure ? 0 : undefined}
      >
        {failure && <ProblemText>{failure}</ProblemText>}
        {problem && <Problem problem={problem} />}
        {draft && draft.storage !== "localStorage" && (
          <p className={PADDING}>{messages.storage[draft.storage]}</p>
        )}
      </div>
      <Status status={status} />
      <ExerciseHelp exercise={exercise} />
    </section>
  );
}
