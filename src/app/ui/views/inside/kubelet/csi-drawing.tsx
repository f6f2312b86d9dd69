/** From a claim to a mount: the four steps of a CSI volume, each with its actor and its result. */
import type { ReactNode } from "react";
import type { CsiVolumeView } from "../../../../../scene/inside/kubelet-types";
import { insideMessages } from "../../../../i18n/inside";
import { Arrow, useStation } from "../station";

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
  const { title, term, state, marks } = useStation(id);
  return (
    <div className="box" {...marks}>
      <h3 className="heading">
        {state === "done" && <span aria-hidden>✓ </span>}
        {title} <small>{term}</small>
      </h3>
      <p>{instead ?? actors[id]}</p>
      <div>
        {instead === undefined && work && (
          <p className="driver">
            <span>
              <b>{driver}</b> {work}
            </span>
            {calls?.map((call) => (
              <small key={call}>{call}</small>
            ))}
          </p>
        )}
      </div>
      <p>
        {state === "waiting" && <b>{pending}</b>}
        {state === "done" && (
          <>
            {result} <code title={subject}>{subject}</code>
          </>
        )}
      </p>
    </div>
  );
}

export function CsiDrawing({ csi }: { readonly csi: CsiVolumeView }): ReactNode {
  const { work, results, skipped, simplified } = insideMessages().kubeletTopics;
  const { origin, size, volume, claim, node, path, driver } = csi;
  return (
    <div className="topic" data-topic="csi">
      <div className="stations">
        <Step
          id="provision"
          work={work.provision}
          calls={["CreateVolume"]}
          instead={origin === "new" ? undefined : skipped[origin]}
          result={results.provision(size)}
          subject={volume}
        />
        <Arrow to="bind" />
        <Step
          id="bind"
          instead={origin === "earlier" ? skipped.bind : undefined}
          result={results.bind}
          subject={claim}
        />
        <Arrow to="attach" />
        <Step
          id="attach"
          work={work.attach}
          calls={["ControllerPublishVolume"]}
          result={results.attach}
          subject={node}
        />
        <Arrow to="mount" />
        <Step
          id="mount"
          work={work.mount}
          calls={["NodeStageVolume", "NodePublishVolume"]}
          result={results.mount}
          subject={path}
        />
      </div>
      <small>{simplified.csi(driver)}</small>
    </div>
  );
}
