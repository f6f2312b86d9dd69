/** The panel's part of naming a cause: the causes that are named, and the way to the form in the dock. */
import { useEffect, useRef, useState, type ReactNode } from "react";
import { namesComponent, type Cause } from "../../../../../shared/contracts/incidents";
import { incidentMessages } from "../../../../i18n/incidents";
import { Button } from "../../../core/components/button";
import { intoView } from "../../../core/hooks/into-view";
import { offerCauseTab } from "../../../core/navigation/cause-tab";
import { getDockTab, setDock, useDockTab } from "../../../core/navigation/navigation";
import { CauseTabContent } from "../../panel/cause-tab-content";
import { objectLabel } from "./cause-choices";
import { STOPPED } from "./cause-components";
import { CauseForm, Verdict, type CauseQuestion } from "./cause-form";
import { hideStage } from "./use-incident-view";

/** As in `Service api: selector`. */
function causeLabel({ object, field }: Cause): string {
  const words = incidentMessages().cause;
  if (namesComponent({ object })) return `${object}: ${field === STOPPED ? words.stopped : field}`;
  const short = field.replace(/^spec\.(?:template\.spec\.)?/, "").replace(/(?<=^| )missing$/, words.missing);
  return `${objectLabel(object)}: ${short}`;
}

/** Once opened, the form stays mounted, so that it keeps its draft while the terminal is shown. */
function DockedForm({ question }: { readonly question: CauseQuestion }): ReactNode {
  const { terminal, tab } = incidentMessages().cause;
  const isShown = useDockTab() === "cause";
  const [wasShown, setWasShown] = useState(false);
  if (isShown && !wasShown) setWasShown(true);
  useEffect(() => offerCauseTab({ kubectl: terminal, cause: tab }), [terminal, tab]);
  useEffect(() => () => (getDockTab() === "cause" ? setDock("kubectl") : undefined), []);
  return (
    wasShown && (
      <CauseTabContent>
        <CauseForm question={question} isShown={isShown} />
      </CauseTabContent>
    )
  );
}

function chooseCause(): void {
  hideStage(true);
  setDock("cause");
  document.querySelector<HTMLElement>("[data-cause=search]")?.focus();
}

export function CauseSection(question: CauseQuestion): ReactNode {
  const words = incidentMessages().cause;
  const { named, isNamed } = question;
  const list = useRef<HTMLDivElement>(null);
  const isFormShown = useDockTab() === "cause";
  // On a phone, the panel returns only after the form.
  useEffect(() => (isNamed && !isFormShown ? intoView(list.current) : undefined), [isNamed, isFormShown]);
  return (
    <>
      <div ref={list} role="status" className="grid grid-cols-1 gap-1 text-smaller empty:absolute">
        {named.map((cause) => (
          <Verdict key={causeLabel(cause)} isGood>
            <span className="sr-only">{words.right} </span>
            <code translate="no" data-named-cause>
              {causeLabel(cause)}
            </code>
          </Verdict>
        ))}
      </div>
      {!isNamed && (
        <>
          <Button
            tone="filled"
            className="h-[2.2em] justify-self-start text-smaller font-semibold phone:h-11"
            data-action="choose-cause"
            data-panel-focus
            onClick={chooseCause}
          >
            {named.length > 0 ? words.chooseNext : words.choose}
          </Button>
          <DockedForm question={question} />
        </>
      )}
    </>
  );
}
