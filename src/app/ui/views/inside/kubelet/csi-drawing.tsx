/** From a claim to a mount: the four steps of a CSI volume, each with its actor and its result. */
import type { ReactNode } from "react";
import type { CsiVolumeView } from "../../../../../scene/inside/kubelet-types";
import { insideMessages } from "../../../../i18n/inside";
import { Value } from "../../shared/kit/card";
import { shortenName } from "../../shared/kit/text";
import { chain, formsOf, Picture } from "../picture";
import { Box, Heading, Result, useStation } from "../station";
import type { KubeletProps } from "./boxes";

const MAX_LETTERS = 18;

interface StepProps {
  readonly id: "provision" | "bind" | "attach" | "mount";
  /** The driver's part, if it has one, and the CSI calls with which a real driver does it. */
  readonly work?: string;
  readonly calls?: readonly string[];
  /** Set if the step did not run for this pod, and replaces its actor. */
  readonly instead?: string | undefined;
  readonly result: string;
  readonly subject: string;
}

function Step({ id, work, calls, instead, result, subject }: StepProps): ReactNode {
  const { actors, driver, pending } = insideMessages().kubeletTopics;
  const { title, term, state, marks, card, isCurrent } = useStation(id);
  const className = card.isActing ? undefined : "extra";
  return (
    <Box {...marks} {...card}>
      <Heading title={state === "done" ? `✓ ${title}` : title} term={term} />
      <p className={className}>{instead ?? actors[id]}</p>
      {instead === undefined && work && (
        <p className="driver">
          <span>
            <b>{driver}</b> {work}
          </span>
          {calls?.map((call) => (
            <small key={call} className={className}>
              {call}
            </small>
          ))}
        </p>
      )}
      <Result of={id}>
        <p className="mt-auto">
          {state === "waiting" && <b>{pending}</b>}
          {state !== "waiting" && state !== "failed" && (
            <>
              {result}{" "}
              <code title={subject}>
                <Value isChanged={isCurrent}>{shortenName(subject, MAX_LETTERS)}</Value>
              </code>
            </>
          )}
        </p>
      </Result>
    </Box>
  );
}

const LINKS = chain(".topic", ["bind", "attach", "mount"]);

export function CsiDrawing({ view, csi }: KubeletProps & { readonly csi: CsiVolumeView }): ReactNode {
  const { work, results, skipped, simplified } = insideMessages().kubeletTopics;
  const { origin, size, volume, claim, node, path, driver } = csi;
  return (
    <Picture view={view} forms={formsOf(56, 26)} links={LINKS}>
      <div className="topic stacked" data-topic="csi">
        <Step
          id="provision"
          work={work.provision}
          calls={["CreateVolume"]}
          instead={origin === "new" ? undefined : skipped[origin]}
          result={results.provision(size)}
          subject={volume}
        />

        <Step
          id="bind"
          instead={origin === "earlier" ? skipped.bind : undefined}
          result={results.bind}
          subject={claim}
        />

        <Step
          id="attach"
          work={work.attach}
          calls={["ControllerPublishVolume"]}
          result={results.attach}
          subject={node}
        />

        <Step
          id="mount"
          work={work.mount}
          calls={["NodeStageVolume", "NodePublishVolume"]}
          result={results.mount}
          subject={path}
        />
      </div>
      <small>{simplified.csi(driver)}</small>
    </Picture>
  );
}
