/** The twin badge: the source cluster, the dump's time, and differences from the original. */
import { ChevronDown, TriangleAlert } from "lucide-react";
import { Popover } from "radix-ui";
import type { ReactNode } from "react";
import { perform } from "../../core/actions/registry";
import { whatIfAction } from "../../core/actions/what-if";
import { Button } from "../../core/components/button";
import { FloatingCard } from "../../core/components/card";
import { Staggered } from "../../core/components/staggered";
import { TwinFaultList } from "../../core/components/twin-fault-list";
import { text } from "../../../i18n/text";
import { twinMessages } from "../../../i18n/twin";
import { faultSummary, faultText } from "../../../i18n/twin-faults";
import { momentText } from "../../../i18n/units";
import { useCluster } from "../../core/scene/cluster-store";
import type { TwinView } from "../../../worker/protocol/protocol";

/** Maximum number of subjects listed by name. The rest are shown as a count. */
const MAX_LISTED = 12;

function Mark({ twin }: { readonly twin: TwinView }): ReactNode {
  const { name, takenAt, guesses, faults } = twin;
  const messages = twinMessages();
  const isWhole = faults.length === 0;
  const count = guesses.reduce((sum, { subjects }) => sum + subjects.length, 0);
  return (
    <Popover.Root>
      <Popover.Trigger asChild>
        <Button data-twin title={isWhole ? messages.stays : faultSummary(faults)}>
          <b className={isWhole ? "max-w-[12em] truncate max-[1500px]:max-w-[6em]" : "max-w-[4em] truncate"}>
            {name}
          </b>
          {!isWhole && (
            <span className="flex items-center gap-1 text-bad" role="alert">
              <TriangleAlert size={15} aria-hidden />
              <span className="max-w-[12em] truncate max-[1270px]:sr-only">{faultSummary(faults)}</span>
            </span>
          )}
          {isWhole && takenAt !== undefined && (
            <span className="max-[1700px]:hidden">{momentText(takenAt)}</span>
          )}
          {isWhole && count > 0 && (
            <span className="text-gold max-[1500px]:hidden">{messages.guessCount(count)}</span>
          )}
          <ChevronDown size={13} aria-hidden />
        </Button>
      </Popover.Trigger>
      <Popover.Portal>
        <FloatingCard
          as={Popover.Content}
          aria-label={messages.guessTitle}
          className="z-dialog grid max-h-[70vh] w-[420px] max-w-[94vw] gap-3 overflow-auto p-4"
          sideOffset={6}
          collisionPadding={8}
        >
          {takenAt !== undefined && <b>{momentText(takenAt)}</b>}
          {isWhole && <p className="m-0">{messages.works}</p>}
          <TwinFaultList faults={faults.map(faultText)} />
          {count > 0 && <h2 className="m-0 text-md">{messages.guessTitle}</h2>}
          {guesses.map(({ key, subjects }) => (
            <section key={key}>
              <p className="m-0">{messages.guesses[key]}</p>
              <ul translate="no" className="mono m-0 list-none p-0 text-xs text-mut">
                {subjects.slice(0, MAX_LISTED).map((subject, at) => (
                  <li key={at}>{subject}</li>
                ))}
                {subjects.length > MAX_LISTED && <li>{messages.more(subjects.length - MAX_LISTED)}</li>}
              </ul>
            </section>
          ))}
          <p className="m-0 font-semibold">{messages.stays}</p>
        </FloatingCard>
      </Popover.Portal>
    </Popover.Root>
  );
}

export function TwinMark(): ReactNode {
  const twin = useCluster((state) => state.twin);
  // The first date formatting is slow, so keep it out of the task that renders the machines.
  return (
    twin && (
      <Staggered>
        <Mark twin={twin} />
      </Staggered>
    )
  );
}

/** A phone's top bar is too narrow, so the badge and "What if" go above the machines. */
export function TwinRow(): ReactNode {
  return (
    <div className="flex gap-2">
      <Button onClick={() => perform(whatIfAction)}>{text.top.whatIf}</Button>
      <TwinMark />
    </div>
  );
}
