/** Renders lesson text with its variables filled in and its glossary terms linked. */
import { useCallback } from "react";
import type { ReactNode } from "react";
import { hintsIn } from "../../../lessons/format/list";
import { placeholdersIn, splitCommands } from "../../../lessons/format/printed-commands";
import { withNames } from "../../../lessons/judge/check-evaluator";
import { withPlaceholderPreviews } from "../../../lessons/judge/placeholder-previews";
import { CodeBlock, Markdown, type TextRenderer } from "../../core/components/markdown";
import { Button } from "../../core/components/button";
import { unbrokenWords } from "../../core/components/unbroken-words";
import { writeAtPrompt } from "../../core/session/typing";
import { useGlossaryRenderers } from "../../core/glossary/glossary-text";
import { lessonMessages } from "./messages";
import { currentStepOf, usePlayer, type PlayerState } from "./player-state";

/** The step's text before this one. Undefined for answers and checks, which get no glossary links. */
function precedingText(text: string, state: PlayerState): string | undefined {
  const step = currentStepOf(state);
  if (step === undefined) return undefined;
  const read = [step.see, step.question?.text ?? "", step.task, state.hint ? step.hint : "", step.why];
  const at = read.indexOf(text);
  if (at < 0 && state.playing?.lesson.kind === "incident" && hintsIn(step.hint).includes(text))
    return step.see;
  return at < 0 ? undefined : read.slice(0, at).join("\n\n");
}

/** Puts a command at the terminal's prompt. */
function typeIt(text: string): void {
  const step = currentStepOf(usePlayer.getState());
  const placeholders = step ? placeholdersIn(text, step) : [];
  writeAtPrompt({ text: text.trim(), placeholders, notice: lessonMessages().replacePlaceholder });
}

/** Each command of a code block, with its own button, which shares the last line if that has space. */
const commands = (code: string): ReactNode => (
  <div className="grid gap-1 not-first:mt-1 not-last:mb-1 present:gap-0.5">
    {splitCommands(code).map((command, i) => (
      <div
        key={i}
        className="relative *:first:after:inline-block *:first:after:h-[1.2em] *:first:after:w-[6em]"
      >
        <CodeBlock code={command} />
        <Button
          className="absolute right-0.75 bottom-0.75 h-6 px-[0.5em] text-smallest present:bottom-0.5"
          aria-description={command}
          onClick={() => typeIt(command)}
        >
          {lessonMessages().toTerminal}
        </Button>
      </div>
    ))}
  </div>
);

/** A longer word may not fit a question in projector mode. */
const MAX_UNBROKEN_CHARS = 14;

const inlineCode = (code: string): ReactNode => unbrokenWords(code, MAX_UNBROKEN_CHARS);

/** Bold words name what to click, so they are no glossary links. They still count as a term's first occurrence. */
function instructionRenderer(withTerms: TextRenderer): TextRenderer {
  const strong: TextRenderer = (fragment) => {
    void withTerms(fragment);
    return fragment;
  };
  return Object.assign(withTerms, { commands, strong });
}

interface LessonTextProps {
  readonly text: string;
  /** Whether the text is an instruction: its code consists of commands to type. */
  readonly typed?: boolean;
}

export function LessonText({ text, typed = false }: LessonTextProps): ReactNode {
  const full = usePlayer(({ names, ready, playing }) => {
    const known = withNames(text, names);
    // Some variables are unbound during setup.
    return ready || !playing ? known : withPlaceholderPreviews(known, playing.lesson);
  });
  const above = usePlayer((state) => precedingText(text, state));
  const pens = useGlossaryRenderers();
  const isProse = above !== undefined;
  const createRenderer = useCallback((): TextRenderer => {
    const withTerms = (isProse ? pens?.() : undefined) ?? ((fragment: string) => fragment);
    return Object.assign(isProse && typed ? instructionRenderer(withTerms) : withTerms, { inlineCode });
  }, [isProse, typed, pens]);
  const lang = usePlayer(({ playing }) => playing?.lang);
  const content = <Markdown text={full} above={above} pens={createRenderer} />;
  return lang === undefined ? (
    content
  ) : (
    <span lang={lang} className="contents">
      {content}
    </span>
  );
}
