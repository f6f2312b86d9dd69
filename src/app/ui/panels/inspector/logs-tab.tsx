/** The inspector's Logs tab. */
import { memo, useLayoutEffect, useRef, useState, type ReactNode } from "react";
import { reasonText, whyMessages } from "../../../i18n/why";
import type { Inspection, LogLineView, LogRequest, PodLog } from "../../../../scene/inspection/inspect-types";
import { Button } from "../../core/components/button";
import { Checkbox, Field, Select } from "../../core/components/field";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { openLayer } from "../../core/navigation/navigation";
import { useUi } from "../../core/settings/ui-store";
import { escapeControls, logCommand } from "./log-text";

/** Scroll positions are fractional in a zoomed panel. */
const END_TOLERANCE_PX = 4;

const Line = memo(function Line({ text, omitted }: LogLineView): ReactNode {
  return (
    <div className="min-h-lh pl-3 -indent-3">
      {escapeControls(text)}
      {omitted > 0 && <i className="font-sans text-mut"> {whyMessages().logs.omitted(omitted)}</i>}
    </div>
  );
});

function Lines({ log }: { readonly log: PodLog }): ReactNode {
  const words = whyMessages().logs;
  const box = useRef<HTMLDivElement>(null);
  const [isFollowing, setFollowing] = useState(true);
  useLayoutEffect(() => {
    if (isFollowing) box.current?.scrollTo({ top: box.current.scrollHeight });
  });
  return (
    <div className="relative flex min-h-20 flex-1 flex-col">
      <div
        ref={box}
        role="log"
        // A busy log would interrupt a screen reader constantly.
        aria-live="off"
        aria-label={words.label(log.container)}
        tabIndex={0}
        translate="no"
        className="log-lines mono"
        onScroll={({ currentTarget: { scrollHeight, scrollTop, clientHeight } }) =>
          setFollowing(scrollHeight - scrollTop - clientHeight <= END_TOLERANCE_PX)
        }
      >
        {log.lines.map((line) => (
          <Line key={line.position} {...line} />
        ))}
      </div>
      {!isFollowing && (
        <Button
          className="absolute right-4 bottom-2"
          onClick={() => {
            setFollowing(true);
            box.current?.focus();
          }}
        >
          {words.follow}
        </Button>
      )}
    </div>
  );
}

interface LogsTabProps {
  readonly found: Inspection | null;
  /** The log that the user selected. `found` lags behind until the worker responds. */
  readonly request: LogRequest;
}

export function LogsTab({ found, request }: LogsTabProps): ReactNode {
  const log = found?.log;
  const words = whyMessages().logs;
  const truth = useUi((state) => state.truth);
  const isPast = useCluster((state) => state.looking !== null);
  // For a past instant, only the recorded scene knows whether the node had power.
  const isOff = useCluster((state) => sceneOf(state)?.hosts[log?.node ?? ""]?.powered === false);
  // Until the log arrives, `found` is the result for the previous tab.
  if (log === undefined) return found?.summary.length ? null : <p className="text-mut">{words.noRecord}</p>;
  const failure = isPast && isOff && log.failure !== "pod-gone" ? "node-unavailable" : log.failure;
  const container = log.containers.find(({ name }) => name === request.container)?.name ?? log.container;
  const choose = (changes: Partial<LogRequest>): void =>
    openLayer({ name: "inspector", tab: "logs", ...request, ...changes });
  const hasLines = failure === undefined && log.lines.length > 0;
  return (
    <div className="flex h-full flex-col gap-1.5">
      <div className="flex items-center gap-3">
        <Select
          className="w-0 flex-1 truncate"
          aria-label={words.container}
          value={container}
          onChange={({ target }) => choose({ container: target.value })}
        >
          {log.containers.map(({ name, role }) => (
            <option key={name} value={name}>
              {role === "app" ? name : `${name} (${words.roles[role]})`}
            </option>
          ))}
        </Select>
        <Field layout="checkbox" label={words.previous}>
          <Checkbox
            checked={request.previous}
            onChange={({ target }) => choose({ previous: target.checked })}
          />
        </Field>
      </div>
      <code className="mono text-xs wrap-anywhere text-mut select-all [font-variant-ligatures:none]">
        {logCommand(log)}
      </code>
      {hasLines ? (
        <Lines key={`${log.container} ${log.previous}`} log={log} />
      ) : (
        <p role="status" className="text-md/[1.4] wrap-anywhere">
          {failure ? words.failures[failure] : words.empty}
          {failure === "not-started" && log.waiting && ` ${words.waiting(log.waiting)}`}
          {truth && log.causes?.map((cause) => ` ${reasonText(cause)}`)}
        </p>
      )}
      {hasLines && (log.isTail || isPast) && (
        <p className="text-xs text-mut">
          {log.isTail && words.tail(log.lines.length)} {isPast && words.past}
        </p>
      )}
    </div>
  );
}
