/** The tabs beside the panel of a debrief. Without the layer `debrief`, the stage shows the replay. */
import { clsx } from "clsx";
import { Check } from "lucide-react";
import { useDeferredValue, useLayoutEffect, useState, type ReactNode } from "react";
import { incidentMessages } from "../../../i18n/incidents";
import type { IncidentPart } from "../../../lessons/format/incident";
import { withNames } from "../../../lessons/judge/check-evaluator";
import { withCodeSpans } from "../../core/components/code-spans";
import { CodeBlock } from "../../core/components/markdown";
import { InlineTabList, PillTab, TabPanel, Tabs } from "../../core/components/tabs";
import { useWorkFlags } from "../../core/hooks/use-work-flags";
import { closeLayer, openLayer, updateDiagram, useLayer } from "../../core/navigation/navigation";
import { LabText } from "../labs/lab-text";
import { Section } from "../panel/parts";
import { DebriefChain } from "./debrief-chain";
import { codeOf, viewOfCause, type Review } from "./debrief-model";
import { DebriefReplay } from "./debrief-replay";
import { useIncident } from "./incident-store";
import { Commands, WrongWays } from "./parts/debrief-commands";
import { useReview, type DebriefProps } from "./use-review";
import "./debrief-tabs.css";

const TABS = ["chain", "replay", "commands"] as const;
type DebriefTab = (typeof TABS)[number];

const showTab = (tab: DebriefTab): void =>
  tab === "replay" ? closeLayer("debrief") : openLayer({ name: "debrief", tab });

function CommandsTab({
  open: { incident },
  start,
  review,
}: DebriefProps & { readonly review: Review }): ReactNode {
  const words = incidentMessages().debrief;
  const { lines, clues, chains } = review;
  const linksByLine = Map.groupBy(chains.flat(), ({ seenBy }) => seenBy);
  const notes = new Map(
    [...linksByLine].flatMap(([line, links]) => {
      const note = links.map(({ text }, index) => (
        <div key={index}>
          <span className="font-semibold text-good">
            <Check className="mr-0.5 inline size-[1em]" aria-hidden />
            {words.showed}
          </span>{" "}
          {withCodeSpans(text)}
        </div>
      ));
      return typeof line === "object" ? [[line, note] as const] : [];
    }),
  );
  const ways = incident.parts.flatMap(({ wrongWays }) =>
    wrongWays.map(({ text, moves }) => ({ text: withNames(text, start.names), code: codeOf(moves, start) })),
  );
  return (
    <>
      <Commands lines={lines} since={start.time} clues={clues} notes={notes} />
      <Section label={words.solution}>
        <CodeBlock
          code={codeOf(
            incident.solution.map(({ move }) => move),
            start,
          )}
        />
      </Section>
      <WrongWays Text={LabText} ways={ways} />
    </>
  );
}

const PAGE = "min-h-0 flex-1 overflow-auto px-(--inset) pt-2 pb-4 -outline-offset-2 phone:px-2.5";
const COLUMN = "relative mx-auto grid max-w-[60em] grid-cols-1 gap-[1.1em]";

function Content(props: DebriefProps): ReactNode {
  const words = incidentMessages().debrief;
  const { open, start, debrief } = props;
  const { parts } = open.incident;
  const review = useReview(props);
  const tab = useLayer("debrief")?.tab ?? "replay";
  const flags = useWorkFlags([tab === "replay" ? "shows-replay" : "hides-stage"]);
  const [beginsAtReport, setBeginsAtReport] = useState(false);
  const replay = (part: IncidentPart): void => {
    setBeginsAtReport(true);
    updateDiagram(viewOfCause(part, start));
    showTab("replay");
    document.querySelector<HTMLElement>("[data-debrief-tab=replay]")?.focus();
  };
  const choose = (chosen: DebriefTab): void => {
    if (chosen !== "replay") setBeginsAtReport(false);
    showTab(chosen);
  };
  return (
    <Tabs asChild value={tab} onValueChange={choose}>
      <section
        ref={flags}
        className={clsx("debrief-tabs flex min-h-0 flex-col", tab === "replay" ? "flex-none" : "flex-1")}
        aria-label={words.title}
      >
        <InlineTabList
          className="flex-none px-(--inset) py-2 phone:px-1.5 phone:py-1"
          aria-label={words.title}
        >
          {TABS.map((name) => (
            <PillTab key={name} value={name} data-debrief-tab={name}>
              {words.tabs[name]}
            </PillTab>
          ))}
        </InlineTabList>
        <TabPanel value="chain" className={PAGE}>
          <div className={COLUMN}>
            {parts.map((part, index) => (
              <div key={part.id} className="grid grid-cols-1 gap-1.5">
                {parts.length > 1 && <h3>{words.numbered(index + 1, withNames(part.title, start.names))}</h3>}
                <DebriefChain
                  part={part}
                  start={start}
                  links={review.chains[index] ?? []}
                  lines={review.lines}
                  isPending={debrief.chains === undefined}
                  onReplay={() => replay(part)}
                />
                {debrief.chains?.[index]?.failure && <small>{words.noChain}</small>}
              </div>
            ))}
          </div>
        </TabPanel>
        <TabPanel
          value="replay"
          tabIndex={-1}
          className="border-b border-line px-(--inset) pb-1.5 phone:px-2.5"
        >
          {debrief.isShown ? (
            <DebriefReplay incident={open.incident} start={start} beginsAtReport={beginsAtReport} />
          ) : (
            <small>{words.past}</small>
          )}
        </TabPanel>
        <TabPanel value="commands" className={PAGE}>
          <div className={COLUMN}>
            <CommandsTab {...props} review={review} />
          </div>
        </TabPanel>
      </section>
    </Tabs>
  );
}

export function DebriefTabs(): ReactNode {
  const latest = useIncident();
  const isOpen = latest.debrief !== undefined;
  useLayoutEffect(() => {
    if (!isOpen) return undefined;
    showTab("chain");
    return () => closeLayer("debrief");
  }, [isOpen]);
  // Deferred, so that the chain is drawn in slices.
  const { open, start, debrief } = useDeferredValue(latest);
  return isOpen && open && start && debrief && <Content open={open} start={start} debrief={debrief} />;
}
