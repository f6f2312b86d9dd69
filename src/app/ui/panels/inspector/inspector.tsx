/** The inspector panel: details of one entity, refreshed as time passes. */

import { MoreHorizontal } from "lucide-react";
import { useEffect, useLayoutEffect, useRef, type ReactNode } from "react";
import { useShallow } from "zustand/shallow";
import { editEntity, editsOnlyFiles } from "../../core/actions/file-editors";
import { reachDisplayedStep } from "../../core/actions/inside-actions";
import { Button, CloseButton } from "../../core/components/button";
import { InlineIcon } from "../../core/components/component-icon";
import { Tab, TabList, TabPanel, Tabs } from "../../core/components/tabs";
import { keepFocusOnStage, useFocusOpenedTab } from "../../core/hooks/focus";
import { inspectorMessages, rowText } from "../../../i18n/inspector";
import { clockText, text } from "../../../i18n/text";
import { reasonText, whyMessages } from "../../../i18n/why";
import { titleText } from "../../../i18n/views";
import { inspect } from "../../core/navigation/navigation";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import type { Entity } from "../../core/navigation/entity-mark";
import { inspectorTabsOf } from "./inspector-tabs";
import { closeLayer, openMenu, useLayer } from "../../core/navigation/navigation";
import type { InspectorTab } from "../../core/navigation/layers";
import type { Inspection } from "../../../worker/protocol/protocol";
import { GlossaryText } from "../../core/glossary/glossary-text";
import type { Row } from "../../../../scene/inspection/inspect-types";
import { afterFirst } from "../../../../shared/text/path";
import { About, EntityTitle } from "../../core/glossary/about";
import { MainActions } from "../../core/glossary/main-actions";
import { CardTerms } from "./card-terms";
import { ControlLoops } from "./loops";
import { LogsTab } from "./logs-tab";
import { NetworkList } from "./network-list";
import { useInspection } from "../../core/scene/use-inspection";
import { TestRunNote } from "./test-run-note";
import { WhyPanel } from "./why";
import { EditForm } from "./forms/edit-form";
import { YamlTab } from "./yaml-tab";
import "./inspector.css";

/** Rows that mean little to a beginner and are collapsed by default. */
const RAW_ROWS = new Set<Row[0]>(["own", "pid", "revision", "qos-class", "boots", "processes"]);

function Facts({ rows }: { readonly rows: readonly (readonly [string, string])[] }): ReactNode {
  return (
    <dl className="grid grid-cols-[auto_1fr] gap-x-3 gap-y-1" data-facts>
      {rows.map(([label, value], at) => (
        <div key={`${label} ${at}`} className="contents">
          <dt className="text-mut">{label}</dt>
          <dd className="whitespace-pre-line wrap-anywhere">{value}</dd>
        </div>
      ))}
    </dl>
  );
}

interface SummaryProps {
  readonly entity: Entity;
  readonly found: Inspection;
}

function Summary({ entity, found }: SummaryProps): ReactNode {
  const { summary, loops = [], says: statements = [], relations = [] } = found;
  const words = whyMessages();
  const related = relations.map(([key, value]) => [words.relations[key], value || words.none] as const);
  const plain = [...related, ...summary.filter(([key]) => !RAW_ROWS.has(key)).map(rowText)];
  const raw = summary.filter(([key]) => RAW_ROWS.has(key));
  return (
    <>
      <About entity={entity} found={found} />
      {statements.length > 0 && (
        <ul className="mb-3.5 grid gap-1.5 text-md/[1.4] wrap-anywhere">
          {statements.map(reasonText).map((line) => (
            <li key={line} className="first:font-semibold">
              <GlossaryText>{line}</GlossaryText>
            </li>
          ))}
        </ul>
      )}
      {loops.length > 0 && <ControlLoops loops={loops} now={found.why.time} />}
      {plain.length > 0 && <Facts rows={plain} />}
      {raw.length > 0 && (
        <details open={plain.length === 0}>
          <summary>{words.rawFields}</summary>
          <Facts rows={raw.map(rowText)} />
        </details>
      )}
      <CardTerms entity={entity} />
    </>
  );
}

function Events({ found, opened }: { readonly found: Inspection; readonly opened: number }): ReactNode {
  if (found.events.length === 0) return <p className="text-mut">{inspectorMessages().noEvents}</p>;
  return (
    <ol className="m-0 grid list-none gap-2.5 p-0" lang="en">
      {found.events.map(({ at, type, reason, message, count, source }, number) => (
        <li key={`${at} ${reason} ${number}`}>
          <span translate="no" className="mono mr-2 text-xs text-dim">
            {clockText(at - opened)}
          </span>
          <b className={type === "Warning" ? "text-bad" : "font-semibold"}>{reason}</b>
          {count > 1 && <span className="text-mut"> ×{count}</span>}
          <div>{message}</div>
          <div className="text-xs text-dim">{source}</div>
        </li>
      ))}
    </ol>
  );
}

function Conditions({ found, opened }: { readonly found: Inspection; readonly opened: number }): ReactNode {
  if (found.conditions.length === 0) return <p className="text-mut">{inspectorMessages().noConditions}</p>;
  return (
    <ul className="m-0 grid list-none gap-2.5 p-0" lang="en">
      {found.conditions.map(({ type, status, reason, message, since }) => (
        <li key={type}>
          <b className="font-semibold">{type}</b>{" "}
          <span translate="no" className="mono text-gold">
            {status}
          </span>
          <span translate="no" className="mono float-right text-xs text-dim">
            {clockText(since - opened)}
          </span>
          <div className="text-mut">
            {reason}
            {message && `: ${message}`}
          </div>
        </li>
      ))}
    </ul>
  );
}

function panelOf(tab: InspectorTab, entity: Entity, found: Inspection, opened: number): ReactNode {
  switch (tab) {
    case "summary":
      return <Summary entity={entity} found={found} />;
    case "events":
      return <Events found={found} opened={opened} />;
    case "conditions":
      return <Conditions found={found} opened={opened} />;
    case "why":
      return <WhyPanel found={found} />;
    case "logs":
    case "edit":
    case "yaml":
    case "network":
      return null;
  }
}

/** Focuses the tab, because the inspector hides the workload card whose **Edit…** button may have opened it. */
const focusOnMount = (tab: HTMLElement | null): void => tab?.focus();

/** The summary of these kinds includes the actual state, which is not recorded for the past. */
const WITH_ACTUAL_STATE: ReadonlySet<Entity["kind"]> = new Set(["pod", "host", "process", "symbol"]);

const close = (): void => closeLayer("inspector");

export function Inspector({ entity }: { readonly entity: Entity }): ReactNode {
  const { tab = "summary", container = "", previous = false } = useLayer("inspector") ?? {};
  const isPod = entity.kind === "pod";
  const logRequest = isPod && tab === "logs" ? { container, previous } : undefined;
  const found = useInspection(entity, tab === "edit" && entity.kind === "workload", logRequest);
  const opened = useCluster((state) => sceneOf(state)?.openedAt ?? 0);
  const isSymbol = entity.kind === "symbol";
  const tabs = useCluster(useShallow((state) => inspectorTabsOf(state, entity)));
  const shown = tabs.includes(tab) ? tab : "summary";
  const needsCluster =
    shown === "why" || shown === "logs" || (shown === "summary" && WITH_ACTUAL_STATE.has(entity.kind));
  useEffect(() => {
    if (needsCluster) reachDisplayedStep();
  }, [needsCluster]);
  const panel = useRef<HTMLElement>(null);
  useFocusOpenedTab(panel, shown);
  useLayoutEffect(() => keepFocusOnStage(panel.current), []);
  return (
    <aside ref={panel} className="inspector" aria-label={inspectorMessages().title} data-inspector>
      <div className="flex items-center gap-1 py-2 pl-4 pr-2">
        <h2 translate="no" className="mono mr-auto min-w-0 break-words text-sm font-semibold">
          <InlineIcon name={entity.kind === "process" ? afterFirst(entity.id) : entity.kind} />
          {isSymbol ? <EntityTitle entity={entity} /> : found ? titleText(found) : entity.id}
        </h2>
        {!isSymbol && (
          <Button
            tone="plain"
            icon
            label={inspectorMessages().actions}
            onClick={(event) => {
              const box = event.currentTarget.getBoundingClientRect();
              openMenu(entity, box.left, box.bottom);
            }}
          >
            <MoreHorizontal size={16} />
          </Button>
        )}
        <CloseButton label={text.inspector.close} onClick={close} />
      </div>
      <Tabs
        className="flex min-h-28 flex-1 flex-col"
        value={shown}
        onValueChange={(next) => inspect(entity, next)}
      >
        <TabList className="flex-none flex-wrap gap-0! px-1.5!" aria-label={inspectorMessages().title}>
          {tabs.map((name) => (
            <Tab
              key={name}
              className={isPod ? "grow px-0.5! text-xs!" : undefined}
              value={name}
              ref={name === "edit" && shown === name ? focusOnMount : undefined}
              // An arrow key only passes through the tab, and must not leave the run.
              onClick={() => name === "edit" && editsOnlyFiles() && editEntity(entity)}
            >
              {text.inspector.tabs[name]}
            </Tab>
          ))}
        </TabList>
        <TabPanel value={shown} className="relative min-h-0 flex-1 overflow-auto px-4 py-3 text-sm">
          {(shown === "edit" || shown === "yaml") && <TestRunNote entity={entity} />}
          {shown === "network" ? (
            <NetworkList host={entity.id} />
          ) : isSymbol ? (
            <About entity={entity} found={found} />
          ) : found === undefined ? (
            <p className="text-mut">{inspectorMessages().loading}</p>
          ) : logRequest ? (
            <LogsTab found={found} request={logRequest} />
          ) : shown === "edit" ? (
            !editsOnlyFiles() && <EditForm entity={entity} found={found} />
          ) : shown === "yaml" ? (
            <YamlTab entity={entity} found={found} />
          ) : found === null ? (
            <p className="text-mut">{text.inspector.gone}</p>
          ) : (
            panelOf(shown, entity, found, opened)
          )}
        </TabPanel>
      </Tabs>
      {/* The editors need the height, and have their own buttons here. */}
      {!isSymbol && shown !== "edit" && shown !== "yaml" && (
        <section
          className="flex flex-wrap gap-1 border-t border-line px-4 py-2"
          aria-label={text.selection.label}
        >
          <MainActions entity={entity} />
        </section>
      )}
    </aside>
  );
}
