/** A slide of the lecture, as a section of the article. */
import { clsx } from "clsx";
import type { ReactNode } from "react";
import type { SlideQuestion } from "../../shared/contracts/slides";
import type { ViewName } from "../../shared/contracts/views";
import type { ArticleMessages } from "../i18n/en/article";
import type { Language } from "../i18n/text";
import type { LectureSlide } from "../lessons/lecture/lecture";
import { Markdown } from "../ui/core/components/markdown";
import {
  FigureAddressError,
  figureOfView,
  parseFigureAddress,
  writeFigureAddress,
} from "../ui/core/navigation/figure-address";

export interface Locale {
  readonly lang: Language;
  readonly words: ArticleMessages;
}

export const LINK = "underline decoration-(--line2) underline-offset-4 hover:decoration-current";
export const BUTTON =
  "inline-block cursor-pointer rounded-xl px-4 py-2.5 text-base font-semibold hover:opacity-85";
export const HEADING = "text-2xl/tight font-bold tracking-tight text-balance sm:text-3xl/tight";

const PROSE = clsx(
  "*:mt-5 max-sm:hyphens-auto [&_:is(strong,h4,th)]:font-semibold",
  "[&_a]:underline [&_a]:decoration-(--gold) [&_a]:underline-offset-4",
  "[&_:is(code,pre)]:rounded-md [&_:is(code,pre)]:font-(family-name:--mono) [&_:is(code,pre)]:text-[0.86em]",
  "[&_code]:bg-(--card2)/70 [&_code]:px-1 [&_code]:py-0.5 [&_code]:hyphens-none",
  "[&_pre]:overflow-x-auto [&_pre]:bg-(--zone) [&_pre]:p-4 [&_:is(code,pre)]:[font-variant-ligatures:none]",
  "[&_:is(ol,ul)]:pl-7 [&_li]:mt-1.5 [&_ol]:list-decimal [&_ul]:list-disc",
  "[&_:is(td,th)]:py-2 [&_:is(td,th)]:pr-3 [&_table]:w-full [&_table]:text-left [&_table]:text-[0.88em]",
  "[&_td]:align-top [&_tr]:border-b [&_tr]:border-(--line)",
);

export const Prose = ({ text }: { readonly text: string }): ReactNode => (
  <div className={PROSE}>
    <Markdown text={text} />
  </div>
);

/** @throws if the figure would show an error in place of its picture */
function figureAddressOf(slide: LectureSlide, lang: Language): string {
  const { id, view, cluster, buttons, text, question } = slide;
  // A figure has no parameter for its traffic.
  const setup = [`users ${cluster.traffic}`, ...slide.setup];
  const introduction = text?.sentence ?? question?.text;
  const query = writeFigureAddress({ ...figureOfView(view), ...cluster, lang, introduction, setup, buttons });
  const parsed = parseFigureAddress(query);
  if (parsed instanceof FigureAddressError) throw new Error(`section ${id} (${lang}): ${parsed.message}`);
  return `./${query}`;
}

interface SectionProps extends Locale {
  readonly slide: LectureSlide;
  /** From 1. */
  readonly number: number;
}

/** In a narrow frame, Loops stacks its parts, and the other views shrink. */
const PHONE_HEIGHTS: Partial<Record<ViewName, string>> = { loops: "h-160", machines: "h-120" };

/** Reserves the figure's space. `main.ts` adds the frame. */
const FigureSlot = ({ slide, number, lang, words }: SectionProps): ReactNode => (
  <figure className="mt-8 break-inside-avoid" aria-label={words.figure(number)}>
    <div
      data-figure-address={figureAddressOf(slide, lang)}
      className={clsx(
        "relative -mx-3 grid place-content-center justify-items-center gap-4 rounded-2xl bg-(--zone) p-6",
        PHONE_HEIGHTS[slide.view.view] ?? "h-90",
        "sm:h-125 sm:max-h-[max(94svh,340px)] lg:-mx-24 lg:h-135",
        "not-print:has-[iframe]:*:not-[iframe]:invisible",
        "noscript:mx-0! noscript:h-auto! print:mx-0! print:h-auto! print:border print:border-(--line) print:p-3",
      )}
    >
      <p className="max-w-xl text-center text-[0.88em] text-balance text-(--mut)">
        <b className="font-semibold">{words.figure(number)}.</b> {slide.alt}
      </p>
      <button type="button" className={clsx(BUTTON, "bg-(--card2) noscript:hidden print:hidden")}>
        {words.start}
      </button>
    </div>
  </figure>
);

const letterOf = (index: number): string => String.fromCharCode("A".charCodeAt(0) + index);

function Question({
  question,
  words,
}: {
  readonly question: SlideQuestion;
  readonly words: ArticleMessages;
}): ReactNode {
  return (
    <div className="mt-6 break-inside-avoid rounded-2xl border border-(--line) px-5 py-4 text-[0.94em]">
      <p className="text-sm font-semibold text-(--gold)">{words.question}</p>
      <p className="mt-1 font-semibold">{question.text}</p>
      <ol className="mt-2 list-[upper-alpha] pl-6 marker:font-semibold marker:text-(--mut)">
        {question.answers.map((answer) => (
          <li key={answer}>{answer}</li>
        ))}
      </ol>
      <details className="mt-2 print:details-content:[content-visibility:visible]">
        <summary className="cursor-pointer py-1 text-(--mut) print:hidden">{words.reveal}</summary>
        <p className="font-semibold text-(--ready-text)">
          ✓ {letterOf(question.right)}. {question.answers[question.right]}
        </p>
      </details>
    </div>
  );
}

export function Section(props: SectionProps): ReactNode {
  const { slide, number, lang, words } = props;
  return (
    <section id={slide.id} className="mt-20 scroll-mt-8 print:mt-8">
      <h2 className={clsx(HEADING, "break-after-avoid")}>
        <a href={`#${slide.id}`} className="flex gap-3">
          <span className="text-(--gold)">{number}</span> <span className="min-w-0">{slide.title}</span>
        </a>
      </h2>
      {slide.question && <Question question={slide.question} words={words} />}
      <Prose text={slide.prose} />
      <FigureSlot {...props} />
      <p className="mt-3 flex flex-wrap gap-x-6 text-[0.94rem] text-(--mut) *:py-1.5 print:hidden">
        <a className={LINK} href={`./?lesson=${encodeURIComponent(slide.lesson)}&lang=${lang}`}>
          {words.lesson}
        </a>
        <a className={LINK} href={`./?lecture&slide=${number}&lang=${lang}`}>
          {words.slide(number)}
        </a>
      </p>
    </section>
  );
}
