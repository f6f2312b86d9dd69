/** The cluster menu: preset failures, a new cluster's size and location, and restart. */
import { ChevronDown, Server } from "lucide-react";
import { Popover } from "radix-ui";
import { lazy, useState } from "react";
import type { ReactNode } from "react";
import { SITUATION_IDS, beginSituation } from "../actions/situations";
import { Button } from "../components/button";
import { LazyBoundary } from "../components/lazy-boundary";
import { text } from "../../i18n/text";
import { listsOf, useCluster } from "../store/cluster-store";
import { recentre, select } from "../store/ui-store";
import { onPartError } from "./part-error";

const NewClusterForm = lazy(() => import("./new-cluster-form").then((m) => ({ default: m.NewClusterForm })));

function Situations({ close }: { readonly close: () => void }): ReactNode {
  return (
    <section className="mb-4 border-b border-line pb-3" aria-label={text.situations.title}>
      <h2 className="mb-1 text-[13.5px] font-semibold">{text.situations.title}</h2>
      {SITUATION_IDS.map((id) => (
        <button
          key={id}
          type="button"
          className="situation"
          data-situation={id}
          onClick={() => {
            close();
            select(null);
            recentre();
            beginSituation(id);
          }}
        >
          <span className="font-semibold">{text.situations[id].label}</span>
          <span className="text-[11.5px] text-mut">{text.situations[id].about}</span>
        </button>
      ))}
    </section>
  );
}

export function ScenarioMenu(): ReactNode {
  const [open, setOpen] = useState(false);
  const label = useCluster((state) => {
    const { masters, workers } = listsOf(state);
    // During boot, only the configured counts are known.
    return masters.length === 0
      ? text.scenario.label(state.config.masters, state.config.workers)
      : text.scenario.label(masters.length, workers.length);
  });
  return (
    <Popover.Root open={open} onOpenChange={setOpen}>
      <Popover.Trigger asChild>
        <Button tone="plain" aria-label={`${text.scenario.open}: ${label}`}>
          <span className="max-md:hidden">{label}</span>
          <Server size={15} className="flex-none min-[360px]:hidden" aria-hidden />
          <span className="max-[360px]:hidden md:hidden">{text.scenario.open}</span>
          <ChevronDown size={13} aria-hidden />
        </Button>
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Content
          className="panel z-50 max-h-(--radix-popover-content-available-height) w-[320px] overflow-auto p-4"
          aria-label={text.scenario.title}
          align="start"
          sideOffset={8}
          collisionPadding={8}
        >
          <Situations close={() => setOpen(false)} />
          <LazyBoundary failed={onPartError}>
            <NewClusterForm close={() => setOpen(false)} />
          </LazyBoundary>
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}
