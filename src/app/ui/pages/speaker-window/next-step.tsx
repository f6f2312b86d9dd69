/** The words that the next press puts on the projector. */
import type { ReactNode } from "react";
import { withShortNames } from "../../../i18n/short-names";
import { withCodeSpans } from "../../core/components/code-spans";
import { useCluster } from "../../core/scene/cluster-store";
import { useConsoleStore } from "./console-store";
import { consoleMessages } from "./messages";
import { Section } from "./section";

export function NextStep(): ReactNode {
  const next = useConsoleStore(({ stageState }) => stageState?.cue?.next);
  const short = withShortNames(useCluster((state) => state.config));
  const { nextStep, nextSlide, deckEnd } = consoleMessages();
  if (next === undefined) return null;
  return (
    <Section title={next?.isNewSlide ? nextSlide : nextStep} className="max-[1000px]:-order-1">
      <div data-next-step>
        {next?.isNewSlide && next.title !== next.sentence && (
          <h3 className="font-bold">{withCodeSpans(next.title)}</h3>
        )}
        <p className="text-larger">{next ? withCodeSpans(short(next.sentence)) : deckEnd}</p>
        {next && (
          <small className="block text-smaller font-normal text-mut">{withCodeSpans(short(next.more))}</small>
        )}
      </div>
    </Section>
  );
}
