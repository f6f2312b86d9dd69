/** The controller's state, problem, console output and live result, below the editor. */
import { useEffect, useRef, type ReactNode } from "react";
import { EXERCISES } from "../../../../engine/controller-tests/exercises";
import { editorMessages } from "../../../i18n/controller-editor";
import type { ControllerProblem } from "../../../../shared/contracts/controller";
import { own } from "../../../../shared/data/own";
import { CONTROLLER_NAME } from "../../../../shared/kubernetes/controller-manifests";
import type { ControllerStatus } from "../../../worker/protocol/protocol";
import { requestOrToast, scaleRequest } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { useExercise } from "../../core/navigation/controller";
import { ManagedObjects } from "./managed-objects";
import { openFile, showInside, usePane, useSource } from "./pane-store";
import { SampleControls } from "./sample-controls";
import { Block, ProblemText, Row } from "./parts";

const DEPLOYMENT = { kind: "Deployment", namespace: "default", name: CONTROLLER_NAME };

export function Problem({ problem }: { readonly problem: ControllerProblem }): ReactNode {
  const { atLine, problems, reasons } = editorMessages();
  const { type, line, message, reason = "" } = problem;
  return (
    <ProblemText data-problem={type}>
      {line !== undefined && <b>{atLine(line)} </b>}
      {own(reasons, reason) ?? problems[type]}{" "}
      <samp className="block" translate="no" lang="en">
        {message}
      </samp>
    </ProblemText>
  );
}

function Output({ lines }: { readonly lines: ControllerStatus["output"] }): ReactNode {
  const element = useRef<HTMLPreElement>(null);
  const content = lines.map(({ text }) => `› ${text}`).join("\n");
  useEffect(() => {
    if (content) element.current?.scrollTo(0, element.current.scrollHeight);
  }, [content]);
  return (
    <pre
      className="max-h-[2lh] overflow-auto text-mut focus:max-h-[25vh]"
      translate="no"
      ref={element}
      role="log"
      aria-live="off"
      tabIndex={0}
      aria-label={editorMessages().output}
    >
      {content}
    </pre>
  );
}

export function Status({ status }: { readonly status: ControllerStatus | undefined }): ReactNode {
  const messages = editorMessages();
  const exercise = useExercise();
  const starting = usePane((state) => state.starting);
  const source = useSource();
  if (!status || (status.state === "absent" && !starting)) return null;
  const state = starting ? "starting" : status.state;
  const other = starting || status.source === source ? undefined : status.source;
  // Another exercise's controller may still run, without this one's objects.
  const hasSamples =
    exercise !== "own" && (other === undefined || status.kinds[0] === EXERCISES[exercise].samples[0]?.kind);
  const goal = hasSamples ? exercise : "own";
  const stop = (): void => void requestOrToast(messages.stop, scaleRequest(DEPLOYMENT, 0));
  return (
    <Block className="controller-status" data-controller-state={state}>
      {status.output.length > 0 && <Output lines={status.output} />}
      <Row>
        <Button tone="plain" title={messages.lookInside} onClick={showInside}>
          <span
            aria-hidden
            className={
              state === "running" ? "text-ready" : state === "crashed" ? "text-(--crash)" : "text-dim"
            }
          >
            ●
          </span>
          <span role="status">
            {messages.states[state]}
            {status.state === "starting" && !starting && status.podStatus && ` (${status.podStatus})`}
          </span>
        </Button>
        <Button
          className="mr-auto"
          disabled={starting || (state === "stopped" && !status.host)}
          onClick={stop}
        >
          {messages.stop}
        </Button>
        {hasSamples && <SampleControls exercise={exercise} />}
      </Row>
      <ManagedObjects key={goal} exercise={goal} />
      {other !== undefined && (
        <p className="text-mut">
          {messages.differs}{" "}
          <button
            type="button"
            className="underline"
            onClick={() => openFile({ type: "running", text: other })}
          >
            {messages.showRunning}
          </button>
        </p>
      )}
    </Block>
  );
}
