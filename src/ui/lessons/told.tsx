/** A text of the lesson with the names that its cluster has. What is read can be asked for, word by word. */
import { useMemo } from "react";
import type { ReactNode } from "react";
import { hintsIn } from "../../lessons/format/list";
import { withNames } from "../../lessons/judge/judge";
import { withShapes } from "../../lessons/judge/shapes";
import { Markdown, type Pen } from "../components/markdown";
import { writeAtPrompt } from "../store/typing";
import { usePens } from "../words/explained";
import { words } from "./words";
import { stepNow, usePlayer, type PlayerState } from "./player-state";

/** What was read before it in this step; undefined for answers and checks, which are there to be chosen and met. */
function readAbove(text: string, state: PlayerState): string | undefined {
  const step = stepNow(state);
  if (step === undefined) return undefined;
  const read = [step.see, step.question?.text ?? "", step.task, state.hint ? step.hint : "", step.why];
  const at = read.indexOf(text);
  if (at < 0 && state.playing?.lesson.kind === "incident" && hintsIn(step.hint).includes(text))
    return step.see;
  return at < 0 ? undefined : read.slice(0, at).join("\n\n");
}

/** One tap, and nobody has to copy it letter by letter. */
const toTerminal = (line: string): ReactNode => (
  <button type="button" className="btn to-terminal" onClick={() => writeAtPrompt(line)}>
    {words().toTerminal}
  </button>
);

interface ToldProps {
  readonly text: string;
  /** Its code is there to be typed. */
  readonly typed?: boolean;
}

export function Told({ text, typed = false }: ToldProps): ReactNode {
  const full = usePlayer(({ names, ready, playing }) => {
    const known = withNames(text, names);
    // While the cluster is being set up, some have none yet.
    return ready || !playing ? known : withShapes(known, playing.lesson);
  });
  const above = usePlayer((state) => readAbove(text, state));
  const pens = usePens();
  const taught = useMemo(() => {
    const plainly: Pen = (said) => said;
    return typed ? () => Object.assign(pens?.() ?? plainly, { below: toTerminal }) : pens;
  }, [typed, pens]);
  const lang = usePlayer(({ playing }) => playing?.lang);
  const told = <Markdown text={full} above={above} pens={above === undefined ? undefined : taught} />;
  return lang === undefined ? (
    told
  ) : (
    <span lang={lang} className="contents">
      {told}
    </span>
  );
}
