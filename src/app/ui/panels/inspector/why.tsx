/** The "Why" panel: explains an entity's current state, followed by the causal chain. */
import { clsx } from "clsx";
import { useEffect, useMemo, useState } from "react";
import type { ReactNode } from "react";
import { editFileLabel, editMachineFile } from "../../core/actions/edit-machine-file";
import { Button, ignoreDoubleClick } from "../../core/components/button";
import { GroupLabel } from "../../core/components/field";
import { afterFirst } from "../../../../shared/text/path";
import { clockText, spanText } from "../../../i18n/text";
import { problemText } from "../../../i18n/problems";
import type { Problem } from "../../../../scene/model/problems";
import { formatCaption } from "../../../i18n/captions";
import {
  actorText,
  commandText,
  headlineOf,
  rootCauseText,
  reasonText,
  unfitNodesByReason,
  verdictsText,
  whyMessages,
} from "../../../i18n/why";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { lookAtCaption } from "../../core/playback/time-navigation";
import { inspect } from "../../core/navigation/navigation";
import { clearExplanation, setExplanation, setExplanationTime, useUi } from "../../core/settings/ui-store";
import type { Inspection, Verdict, Why } from "../../../worker/protocol/protocol";
import { GlossaryText } from "../../core/glossary/glossary-text";
import { endOfSetup } from "../../core/session/slide-setup";
import { causalChainOf } from "./chain";
import type { Hop } from "./chain";

/** Prefers the root cause to the declared state if the chain includes the pod's creation. */
function explanationOf(
  { really, reasons, time }: Why,
  hops: readonly Hop[],
  truth: boolean,
): readonly string[] {
  const all = truth ? [...really, ...reasons] : reasons;
  if (all.length === 0) return [whyMessages().nothing];
  const [first] = all;
  if (first?.key !== "kept") return all.map(reasonText);
  const wasCreated = hops.some(({ caption }) => caption.key === "pods-created");
  for (const { action, caption } of wasCreated ? hops : []) {
    const text =
      (action && rootCauseText(action, time - action.at)) ?? rootCauseText(caption, time - caption.at);
    if (text !== undefined) return [text];
  }
  return all.map(reasonText);
}

function evidenceOf({ caption, action, waited }: Hop, verdicts: readonly Verdict[]): string {
  const parts: string[] = [];
  if (action?.key === "you-typed") parts.push(commandText(action.values.line));
  else if (caption.key === "pods-placed" && verdicts.length > 1) parts.push(verdictsText(verdicts));
  else if (caption.wrote) {
    const { method, resource, revision } = caption.wrote;
    parts.push(`${method} ${resource}`, ...(revision > 0 ? [`rev ${revision}`] : []));
  }
  if (waited >= 1e6) parts.unshift(whyMessages().later(spanText(waited)));
  return parts.join(" · ");
}

/** Seeks to a hop's instant without changing the explanation. */
function lookAtHop({ caption }: Hop): void {
  lookAtCaption(caption);
  setExplanationTime(useCluster.getState().looking?.time ?? null);
}

interface ChainProps {
  readonly hops: readonly Hop[];
  readonly verdicts: readonly Verdict[];
  readonly onPoint: (hop: Hop | null) => void;
}

function Chain({ hops, verdicts, onPoint }: ChainProps): ReactNode {
  const opened = useCluster((state) => sceneOf(state)?.openedAt ?? 0);
  const looks = useCluster((state) => state.looking !== null);
  const [followed, setFollowed] = useState(0);
  return (
    <ol className="-mx-2 mt-3.5 wrap-anywhere" aria-label={whyMessages().chain}>
      {hops.map((hop, number) => {
        const { caption, action } = hop;
        const evidence = evidenceOf(hop, verdicts);
        const actor = action ? whyMessages().you : actorText(caption);
        return (
          <li key={caption.id} className="relative">
            {number < hops.length - 1 && (
              <span className="absolute top-7.5 -bottom-1 left-4.5 w-0.5 bg-gold/45" />
            )}
            <button
              type="button"
              className={clsx(
                "grid w-full grid-cols-[22px_minmax(0,1fr)] gap-x-2.5 rounded-md px-2 py-1.5 text-left",
                "hover:bg-card2 aria-[current]:bg-card2",
              )}
              aria-current={looks && caption.id === followed ? "time" : undefined}
              onClick={() => {
                lookAtHop(hop);
                setFollowed(caption.id);
              }}
              onPointerEnter={() => onPoint(hop)}
              onPointerLeave={() => onPoint(null)}
              onFocus={() => onPoint(hop)}
              onBlur={() => onPoint(null)}
            >
              <b
                aria-hidden
                className="z-raised row-span-3 size-5.5 rounded-full bg-gold text-center text-xs/5.5 font-bold text-bg"
              >
                {number + 1}
              </b>
              <b className="text-sm font-semibold text-pretty">{formatCaption(caption).sentence}</b>
              <span className="text-xs text-mut">
                {actor && `${actor} · `}
                {caption.at < opened ? (
                  whyMessages().built
                ) : (
                  <span translate="no" className="mono">
                    {clockText(caption.at - opened)}
                  </span>
                )}
              </span>
              {evidence && (
                <small translate="no" className="mono text-xs text-dim">
                  {evidence}
                </small>
              )}
            </button>
          </li>
        );
      })}
    </ol>
  );
}

function Verdicts({ verdicts }: { readonly verdicts: readonly Verdict[] }): ReactNode {
  return (
    <>
      <GroupLabel className="mt-3.5 mb-1.5">{whyMessages().verdicts}</GroupLabel>
      <ul className="m-0 list-none p-0">
        {[...unfitNodesByReason(verdicts)].map(([reason, nodes]) => (
          <li key={reason}>
            {reason}:{" "}
            <span translate="no" className="mono text-xs text-mut">
              {nodes.join(", ")}
            </span>
          </li>
        ))}
      </ul>
    </>
  );
}

/** Leaves out a slide's setup, but keeps the cluster's start, which explains where its pods run. */
function hopsOf(why: Why, truth: boolean): readonly Hop[] {
  const { story, clock } = useCluster.getState();
  const [from, to] = [clock.marks[0]?.at ?? Infinity, endOfSetup() ?? 0];
  return causalChainOf(story, why, truth).filter(({ caption: { at } }) => at < from || at >= to);
}

export function WhyPanel({ found }: { readonly found: Inspection }): ReactNode {
  const { why } = found;
  const truth = useUi((state) => state.truth);
  // Recompute only on a new worker response, not whenever the story grows.
  const hops = useMemo(() => hopsOf(why, truth), [why, truth]);
  const [pointed, setPointed] = useState<Hop | null>(null);
  const unplaced = why.verdicts.length > 0 && !why.verdicts.some(({ chosen }) => chosen);
  useHighlight(hops, pointed, unplaced ? why.verdicts : NO_VERDICTS);
  const [first = "", ...more] = explanationOf(why, hops, truth);
  const [headline, quote] = headlineOf(first, (truth && why.really[0]) || why.reasons[0]);
  return (
    <div>
      <p className="mb-1.5 text-lg font-semibold text-balance wrap-anywhere">
        <GlossaryText>{headline}</GlossaryText>
      </p>
      {[quote, ...more].filter(Boolean).map((line) => (
        <p key={line} className="mb-1.5 wrap-anywhere text-mut">
          <GlossaryText>{line}</GlossaryText>
        </p>
      ))}
      {truth && <FileButtons reasons={why.really} />}
      {why.follows && <Cause problem={why.follows} />}
      <Policies ids={why.policies ?? []} />
      {unplaced && <Verdicts verdicts={why.verdicts} />}
      {hops.length === 0 ? (
        why.from.length > 0 &&
        endOfSetup() === undefined && <p className="text-mut">{whyMessages().noChain}</p>
      ) : (
        <Chain hops={hops} verdicts={why.verdicts} onPoint={setPointed} />
      )}
    </div>
  );
}

/** Leads to Why of the problem from which this entity's follows. */
function Cause({ problem }: { readonly problem: Problem }): ReactNode {
  return (
    <p className="my-2.5 flex flex-wrap items-center gap-1.5 text-mut">
      {whyMessages().cause}{" "}
      <Button
        className="h-auto! py-1 text-left whitespace-normal!"
        onClick={() => inspect(problem.subject, "why")}
      >
        {problemText(problem)}
      </Button>
    </p>
  );
}

/** Opens the files that the diagnoses of components name. */
function FileButtons({ reasons }: { readonly reasons: Why["really"] }): ReactNode {
  return reasons.map(({ key, values }) => {
    const diagnosis = key === "diagnosis" ? values.problem.diagnosis : undefined;
    if (diagnosis?.key !== "component") return null;
    const { host, file, cause, name } = diagnosis.values;
    return (
      file && (
        <Button
          key={`${name} ${cause}`}
          className="my-1 mr-1.5"
          onClick={ignoreDoubleClick(() => editMachineFile(host, file))}
        >
          {editFileLabel(file.path)}
        </Button>
      )
    );
  });
}

/** Links to the relevant NetworkPolicies. */
function Policies({ ids }: { readonly ids: readonly string[] }): ReactNode {
  if (ids.length === 0) return null;
  return (
    <p className="my-2.5 flex flex-wrap items-center gap-1.5 text-mut">
      {whyMessages().policies}{" "}
      {ids.map((id) => (
        <Button key={id} translate="no" className="mono" onClick={() => inspect({ kind: "policy", id })}>
          {afterFirst(id)}
        </Button>
      ))}
    </p>
  );
}

const NO_VERDICTS: readonly Verdict[] = [];

/** Highlights the chain's path on the stage, or only that of the hovered hop. */
function useHighlight(hops: readonly Hop[], pointed: Hop | null, verdicts: readonly Verdict[]): void {
  useEffect(() => {
    const captions = (pointed ? [pointed] : hops).map(({ caption }) => caption);
    const next = { captions, first: 1 + (pointed ? Math.max(0, hops.indexOf(pointed)) : 0), verdicts };
    // Skip the update if a new response has the same content.
    if (JSON.stringify(useUi.getState().explained) !== JSON.stringify(next)) setExplanation(next);
  }, [hops, pointed, verdicts]);
  useEffect(() => () => clearExplanation(), []);
}
