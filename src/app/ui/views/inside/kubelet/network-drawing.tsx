/** From the kubelet to a pod's address: the CRI calls, the sandbox, and the CNI plugin. */
import type { ReactNode } from "react";
import type { PodNetworkView, PodSyncView } from "../../../../../scene/inside/kubelet-types";
import { InlineIcon } from "../../../core/components/component-icon";
import { insideMessages } from "../../../../i18n/inside";
import { Value } from "../../shared/kit/card";
import { TruncatedList } from "../lists";
import { chain, formsOf, Picture } from "../picture";
import { Box, Heading, Result, useStation } from "../station";
import { Sandbox, type KubeletProps } from "./boxes";

const MAX_CALLS = 6;

const LINKS = chain(".topic", ["cri", "cri", "cni", "cni"]);

/** The interface between two programs, and the calls made through it. */
function Interface({
  id,
  children,
}: {
  readonly id: "cri" | "cni";
  readonly children: ReactNode;
}): ReactNode {
  const { stations, noCall } = insideMessages().kubeletTopics;
  const { marks, card } = useStation(id);
  return (
    <Box surface="zone" {...marks} {...card}>
      <Heading {...stations[id]} />

      {children || <small>{noCall}</small>}
    </Box>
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
  const { marks, card } = useStation("network");
  const { isCurrent } = useStation("cni");
  return (
    <Box {...(ip === undefined && { ...marks, ...card })}>
      <Heading {...plugin.heading} />
      {ip === undefined && <strong>{plugin.notReady}</strong>}
      {ip !== undefined && !isHostNetwork && (
        <Result of="cni">
          <p>{plugin.connects}</p>
          <p>
            {plugin.assigns} <Value isChanged={isCurrent}>{ip}</Value>
          </p>
          {podCidr && (
            <p>
              {plugin.from} <code>{podCidr}</code>
            </p>
          )}
        </Result>
      )}
    </Box>
  );
}

interface NetworkProps extends KubeletProps {
  readonly sync: PodSyncView;
  readonly network: PodNetworkView;
}

export function NetworkDrawing({ view, sync, network }: NetworkProps): ReactNode {
  const { roles, during, simplified } = insideMessages().kubeletTopics;
  const { calls, ip, isHostNetwork } = network;
  return (
    <Picture view={view} forms={formsOf(56, 26)} links={LINKS}>
      <div className="topic stacked" data-topic="network">
        <Box>
          <Program name="kubelet" role={roles.kubelet} />
        </Box>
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
        <Box>
          <Program name="containerd" role={roles.containerd} />
          <Sandbox sync={sync} />
        </Box>
        <Interface id="cni">
          {ip !== undefined && !isHostNetwork && (
            <p>
              <code>ADD</code> <small>{during}</small>
            </p>
          )}
        </Interface>
        <Plugin network={network} />
      </div>
      <small>{simplified.network}</small>
    </Picture>
  );
}
