/** The picture of the claims: each with its pods, its volume and its disk. */
import { Cloud } from "lucide-react";
import { useCallback, useMemo, useRef, type ReactNode } from "react";
import type { DisksView } from "../../../../../worker/protocol/protocol";
import { objectsMessages } from "../../../../../i18n/objects";
import { Loading } from "../../../../core/components/loading";
import { useCluster } from "../../../../core/scene/cluster-store";
import { useQuery, type Query } from "../../../../core/scene/use-query";
import { useSlide } from "../../../../core/session/slide";
import { sendToWorker } from "../../../../core/session/worker-connection";
import { useApplyHighlight, useHighlight } from "../../../selection/use-highlight";
import { useResultBefore } from "../../../shared/kit/changes";
import type { Form } from "../../../shared/kit/forms";
import { Frame } from "../../../shared/kit/frame";
import { MeasuredArrows, type Measurement } from "../../../shared/kit/measured-arrows";
import { useMapKeys } from "../../../shared/use-map-keys";
import { changesOnly } from "../storage/use-storage";
import { ChainRow } from "./chain-row";
import "./chains.css";
import { compareChains, listedChains } from "./content";
import { routeChains } from "./routes";
import { chainsRequest } from "../query";

const MAX_CHAINS = 3;
const FORMS: readonly Form[] = [
  { name: "row", w: 41, maxScale: 1.7 },
  { name: "upright", w: 22 },
];

const query: Query<DisksView> = (at, signal) => sendToWorker(chainsRequest(at), signal);

/** The heads of the columns, and the frames around the API objects and the disks. */
function Columns(): ReactNode {
  const { chains: words, disks } = objectsMessages();
  const hasProvider = useCluster(({ config }) => config.cloud);
  return (
    <div className="chain-columns" aria-hidden>
      <p data-side="cluster">{words.objects}</p>
      {hasProvider && (
        <p data-side="provider">
          <Cloud size="1em" /> {disks.provider}
        </p>
      )}
      {Object.values(words.columns).map(({ kind, role }, at) => (
        <div key={kind} style={{ gridColumn: at + 1 }}>
          <b>{kind}</b>
          {role}
        </div>
      ))}
    </div>
  );
}

/** @param isSmall the picture is in the phone's stage, which handles the keys itself */
export function Chains({ isSmall }: { readonly isSmall?: boolean }): ReactNode {
  const words = objectsMessages().chains;
  const [frame, noFrame] = [useRef<HTMLDivElement>(null), useRef<HTMLDivElement>(null)];
  const now = useQuery(useMemo(() => changesOnly(query), []));
  const before = useResultBefore(query);
  const targets = useSlide(({ slide }) => slide?.point);
  const [listed, more] = useMemo(() => {
    const all = compareChains((now instanceof Error ? undefined : now?.chains) ?? [], before?.chains);
    const pointed = targets?.flatMap((one) => (one.kind === "claim" || one.kind === "disk" ? one.name : []));
    const kept = listedChains(all, MAX_CHAINS, pointed ?? []);
    return [kept, all.length - kept.length];
  }, [now, before, targets]);
  const route = useCallback((measurement: Measurement) => routeChains(listed, measurement), [listed]);
  useMapKeys(isSmall ? noFrame : frame);
  // A caption names only the claim, even if it is about the disk, so a step's own targets replace its mark.
  const highlight = useHighlight();
  useApplyHighlight(frame, targets?.length ? null : highlight, listed);
  return (
    <div ref={frame} className="placement-frame" translate="no">
      {now ? (
        <Frame className="chains" forms={FORMS}>
          <Columns />
          <ul aria-label={words.label}>
            {listed.map((drawn) => (
              <ChainRow key={drawn.id} drawn={drawn} />
            ))}
            {listed.length === 0 && <li>{words.empty}</li>}
            {more > 0 && <li>{words.more(more)}</li>}
          </ul>
          <MeasuredArrows route={route} />
        </Frame>
      ) : (
        <Loading />
      )}
    </div>
  );
}
