/** A slide of a lecture, as a section of the article. */
import { clsx } from "clsx";
import type { ReactNode } from "react";
import { answerLetter, type SlideQuestion } from "../../shared/contracts/slides";
import type { ArticleMessages } from "../i18n/en/article";
import type { Language } from "../i18n/text";
import type { WrittenSlide } from "../lessons/deck/deck";
import { LinkBase, Markdown } from "../ui/core/components/markdown";
import { writeFigureAddress } from "../ui/core/navigation/figure-address";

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
  "[&_code]:bg-(--card2)/70 [&_code]:px-1 [&_code]:py-0.5 [&_code]:hyphens-none max-sm:[&_code]:wrap-anywhere",
  "[&_pre]:overflow-x-auto [&_pre]:bg-(--zone) [&_pre]:p-4 [&_:is(code,pre)]:[font-variant-ligatures:none]",
  "[&_:is(ol,ul)]:pl-7 [&_li]:mt-1.5 [&_ol]:list-decimal [&_ul]:list-disc",
  "[&_:is(td,th)]:py-2 [&_:is(td,th)]:pr-3 [&_table]:w-full [&_table]:text-left [&_table]:text-[0.88em]",
  "[&_td]:align-top [&_tr]:border-b [&_tr]:border-(--line)",
);

export const Prose = ({ text }: { readonly text: string }): ReactNode => (
  <div className={PROSE}>
    <LinkBase value="./">
      <Markdown text={text} />
    </LinkBase>
  </div>
);

interface SectionProps extends Locale {
  /** As in `?lecture=`. */
  readonly param: string;
  readonly slide: WrittenSlide;
  /** Both count from 1. They differ after a title slide, which has no section. */
  readonly number: number;
  readonly slideNumber: number;
}

export const lectureAddress = (param: string): string => `./?lecture${param && `=${param}`}`;

const figureAddress = (name: string, slide: number, lang: Language): string =>
  `./${writeFigureAddress({ lecture: { name, slide: String(slide), step: null }, lang })}`;

/** Reserves the figure's space. `main.ts` adds the frame. */
const FigureSlot = ({ param, slide, number, slideNumber, lang, words }: SectionProps): ReactNode => (
  <figure className="mt-8 break-inside-avoid" aria-label={words.figure(number)}>
    <div
      data-figure-address={figureAddress(param, slideNumber, lang)}
      className={clsx(
        "relative -mx-3 grid place-content-center justify-items-center gap-4 rounded-2xl bg-(--zone) p-6",
        // A slide that is narrower than 760 px is stacked.
        slide.question || slide.buttons.length > 0 ? "h-195" : "h-175",
        "min-[51rem]:-mx-12 min-[51rem]:h-135 lg:-mx-36 lg:h-150",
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
    <p className="mt-1 text-right text-[0.94rem] text-(--mut) noscript:hidden print:hidden">
      <a
        className={clsx(LINK, "inline-block py-1.5")}
        href={`${lectureAddress(param)}&slide=${slideNumber}&manifests&lang=${lang}`}
        target="_blank"
      >
        {words.manifests}
      </a>
    </p>
  </figure>
);

/** Replaces the figure's own question in print and without JavaScript. */
function Question({
  question,
  words,
}: {
  readonly question: SlideQuestion;
  readonly words: ArticleMessages;
}): ReactNode {
  return (
    <div
      className={clsx(
        "mt-6 break-inside-avoid rounded-2xl border border-(--line) px-5 py-4 text-[0.94em]",
        "hidden noscript:block print:block",
      )}
    >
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
          ✓ {answerLetter(question.right)}. {question.answers[question.right]}
        </p>
      </details>
    </div>
  );
}

export function Section(props: SectionProps): ReactNode {
  const { param, slide, number, slideNumber, lang, words } = props;
  return (
    <section id={slide.id} className="mt-20 scroll-mt-8 print:mt-8">
      <h2 className={clsx(HEADING, "break-after-avoid")}>
        <a href={`#${slide.id}`} className="flex gap-3">
          <span className="text-(--gold)">{number}</span> <span className="min-w-0">{slide.title}</span>
        </a>
      </h2>
      {slide.body && <Prose text={slide.body.markdown} />}
      {slide.question && <Question question={slide.question} words={words} />}
      {/* The prose gives the answer away, so a figure with a question precedes it. */}
      {!slide.body && slide.question && <FigureSlot {...props} />}
      <Prose text={slide.prose} />
      {!slide.body && !slide.question && <FigureSlot {...props} />}
      <p className="mt-3 flex flex-wrap gap-x-6 text-[0.94rem] text-(--mut) *:py-1.5 print:hidden">
        {slide.lesson && (
          <a className={LINK} href={`./?lesson=${encodeURIComponent(slide.lesson)}&lang=${lang}`}>
            {words.lesson}
          </a>
        )}
        <a className={LINK} href={`${lectureAddress(param)}&slide=${slideNumber}&lang=${lang}`}>
          {words.slide(slideNumber)}
        </a>
      </p>
    </section>
  );
}
