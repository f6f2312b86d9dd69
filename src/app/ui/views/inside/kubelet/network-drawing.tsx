/** From the kubelet to a pod's address: the CRI calls, the sandbox, and the CNI plugin. */
import type { ReactNode } from "react";
import type { PodNetworkView, PodSyncView } from "../../../../../scene/inside/kubelet-types";
import { InlineIcon } from "../../../core/components/component-icon";
import { insideMessages } from "../../../../i18n/inside";
import { TruncatedList } from "../lists";
import { Heading, useStation } from "../station";
import { Sandbox } from "./boxes";

const MAX_CALLS = 6;

/** An arrow between two programs, with the name of its interface and the calls made through it. */
function Interface({
  id,
  children,
}: {
  readonly id: "cri" | "cni";
  readonly children: ReactNode;
}): ReactNode {
  const { stations, noCall } = insideMessages().kubeletTopics;
  const { marks } = useStation(id);
  return (
    <div className="box interface" {...marks}>
      <Heading {...stations[id]} />
      <i aria-hidden />
      {children || <small>{noCall}</small>}
    </div>
  );
}

function Program({ name, role }: { readonly name: string; readonly role: string }): ReactNode {
  return (
    <h3 className="heading">
      <InlineIcon name={name} />
      {name} <small>{role}</small>
    </h3>
  );
}

function Plugin({
  network: { ip, podCidr, isHostNetwork },
}: {
  readonly network: PodNetworkView;
}): ReactNode {
  const { plugin } = insideMessages().kubeletTopics;
  const { marks } = useStation("network");
  const { isReached } = useStation("cni");
  return (
    <div className="box" {...(ip === undefined && marks)}>
      <Heading {...plugin.heading} />
      {ip === undefined && <strong>{plugin.notReady}</strong>}
      {ip !== undefined && isReached && !isHostNetwork && (
        <>
          <p>{plugin.connects}</p>
          <p>
            {plugin.assigns} <mark>{ip}</mark>
          </p>
          {podCidr && (
            <p>
              {plugin.from} <code>{podCidr}</code>
            </p>
          )}
        </>
      )}
    </div>
  );
}

interface NetworkProps {
  readonly sync: PodSyncView;
  readonly network: PodNetworkView;
}

export function NetworkDrawing({ sync, network }: NetworkProps): ReactNode {
  const { roles, during, simplified } = insideMessages().kubeletTopics;
  const { calls, ip, isHostNetwork } = network;
  return (
    <div className="topic" data-topic="network">
      <div className="stations">
        <div className="box">
          <Program name="kubelet" role={roles.kubelet} />
        </div>
        <Interface id="cri">
          {calls.length > 0 && (
            <TruncatedList max={MAX_CALLS}>
              {calls.map(({ method, subject }, at) => (
                <p key={at} title={subject}>
                  <small>{at + 1}</small> <code>{method}</code>
                </p>
              ))}
            </TruncatedList>
          )}
        </Interface>
        <div className="box pod-sync">
          <Program name="containerd" role={roles.containerd} />
          <Sandbox sync={sync} />
        </div>
        <Interface id="cni">
          {ip !== undefined && !isHostNetwork && (
            <p>
              <code>ADD</code> <small className="block">{during}</small>
            </p>
          )}
        </Interface>
        <Plugin network={network} />
      </div>
      <small>{simplified.network}</small>
    </div>
  );
}
