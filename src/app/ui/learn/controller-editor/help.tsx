/** The exercise or the shown test in brief, and the panel with the full task, hints and API reference. */
import { clsx } from "clsx";
import { X } from "lucide-react";
import { useEffect, useRef, type ReactNode } from "react";
import { EXERCISES } from "../../../../engine/controller-tests/exercises";
import { editorMessages } from "../../../i18n/controller-editor";
import { testMessage, testTitle } from "../../../i18n/controller-tests";
import { text } from "../../../i18n/text";
import { Button } from "../../core/components/button";
import { Markdown } from "../../core/components/markdown";
import { useRestoreFocus } from "../../core/hooks/focus";
import { useIsOpen } from "../../core/navigation/navigation";
import type { ExerciseChoice } from "../../core/navigation/layers";
import { toYaml } from "../../core/components/to-yaml";
import { METHODS, WATCH_FIELDS } from "./api-reference";
import { openFile, revealHint, showHelp, solutionOf, usePane, type HelpTopic } from "./pane-store";
import { useShownResult } from "./tests/show-run";
import { Block, Row } from "./parts";

const TOPICS: readonly HelpTopic[] = ["task", "hint", "api"];

/** In a wide window, help covers the stage, so that it can be read beside the code. */
const PANEL = clsx(
  "controller-help inset-y-0 left-[calc(100%+1px)] flex-[1.5_0_8em] overflow-auto bg-card px-[1em] pb-[1em]",
  "leading-[1.45] outline-none min-[1000px]:absolute min-[1000px]:z-bar min-[1000px]:w-[calc(54vw-1px)]",
);

const PROSE = clsx(
  "[&_:is(p,ul,pre)]:mb-[0.7em] [&_ul]:list-disc [&_ul]:pl-[1.2em]",
  "[&_pre]:rounded-em-md [&_pre]:bg-bg [&_pre]:px-[0.7em] [&_pre]:py-[0.5em]",
);

const fenced = (code: string | undefined): string => (code ? `\n\n~~~\n${code.trimEnd()}\n~~~` : "");

/** Returns the topic's Markdown sections. */
function sectionsOf(topic: HelpTopic, exercise: ExerciseChoice, hintCount: number): readonly string[] {
  const { exercises, api, howTo, sample, topics } = editorMessages();
  const { brief, task, hints } = exercises[exercise];
  const samples = exercise === "own" ? [] : [sample + fenced(toYaml(EXERCISES[exercise].samples[0]))];
  if (topic === "task") return [brief, task, howTo, ...samples];
  if (topic === "hint")
    return hints.slice(0, hintCount).map((hint, i) => `**${topics.hint} ${i + 1}/${hints.length}.** ${hint}`);
  return [
    api.reconcile,
    ...METHODS.map(
      ({ name, signature, example }) => `**\`k8s.${name}${signature}\`**\\\n${api[name]}${fenced(example)}`,
    ),
    ...WATCH_FIELDS.map(({ name, signature }) => `**\`watch.${name}${signature}\`**\\\n${api[name]}`),
    api.errors,
    api.limits,
    ...samples,
  ];
}

function HelpPanel({
  topic,
  exercise,
}: {
  readonly topic: HelpTopic;
  readonly exercise: ExerciseChoice;
}): ReactNode {
  const { topics, exercises, nextHint } = editorMessages();
  const hintCount = usePane((state) => state.hintCount);
  const panel = useRef<HTMLElement>(null);
  useRestoreFocus();
  useEffect(() => {
    panel.current?.focus();
    if (topic === "hint" && hintCount > 1) panel.current?.scrollTo(0, panel.current.scrollHeight);
  }, [topic, hintCount]);
  return (
    <section
      ref={panel}
      className={PANEL}
      role="dialog"
      aria-label={topics[topic]}
      tabIndex={-1}
      onKeyDown={({ key }) => key === "Escape" && showHelp(null)}
    >
      <Row className="sticky top-0 bg-card py-[0.45em]">
        <h2 className="mr-auto font-semibold">{topics[topic]}</h2>
        <Button tone="plain" label={text.dock.closeShort} onClick={() => showHelp(null)}>
          <X size="1.1em" />
        </Button>
      </Row>
      <div aria-live="polite" className={PROSE}>
        {sectionsOf(topic, exercise, hintCount).map((section) => (
          <Markdown key={section} text={section} />
        ))}
      </div>
      {topic === "hint" && hintCount < exercises[exercise].hints.length && (
        <Button onClick={revealHint}>{nextHint}</Button>
      )}
    </section>
  );
}

export function ExerciseHelp({ exercise }: { readonly exercise: ExerciseChoice }): ReactNode {
  const { exercises, topics, showSolution, editSamples } = editorMessages();
  const { help, file } = usePane();
  const result = useShownResult();
  const showsTests = useIsOpen("tests");
  const { title, brief } =
    result && !showsTests ? { title: testTitle(result.id), brief: testMessage(result) } : exercises[exercise];
  const solution = solutionOf(exercise);
  const second =
    solution === undefined ? ({ type: "samples" } as const) : ({ type: "solution", text: solution } as const);
  const showsSecond = file.type === second.type;
  return (
    <>
      <Block className="controller-task">
        <p>
          <b>{title}.</b> <span>{brief}</span>
        </p>
        <Row>
          {TOPICS.map((topic) => (
            <Button
              key={topic}
              aria-pressed={help === topic}
              onClick={() => showHelp(help === topic ? null : topic)}
            >
              {topics[topic]}
            </Button>
          ))}
          <Button
            aria-pressed={showsSecond}
            onClick={() => openFile(showsSecond ? { type: "code" } : second)}
          >
            {solution === undefined ? editSamples : showSolution}
          </Button>
        </Row>
      </Block>
      {help && <HelpPanel key={help} topic={help} exercise={exercise} />}
    </>
  );
}
