/** An address in a rule. With `hide: ips`, the name of its pod, Service or node replaces the IP. */
import type { ReactNode } from "react";
import { addressMessages } from "../../../../i18n/addresses";
import { baseName } from "../../../../../shared/text/path";
import type { Scene } from "../../../../worker/protocol/protocol";
import { useNavigation } from "../../../core/navigation/navigation";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";

export const useHidesIps = (): boolean =>
  useNavigation(({ diagram }) => diagram.hiddenKinds?.includes("ips") === true);

/** Nodes come before pods, since a pod may use its node's network. */
function ownerOf(ip: string, scene: Scene | null): string | undefined {
  if (!scene) return undefined;
  const service = Object.values(scene.services).find(({ clusterIP }) => clusterIP === ip);
  if (service) return baseName(service.id);
  const host = Object.values(scene.hosts).find((one) => one.ip === ip);
  return host?.id ?? Object.values(scene.pods).find((pod) => pod.ip === ip)?.shortName;
}

interface RuleAddressProps {
  /** `IP:PORT`. */
  readonly address: string;
  /** The Service no longer has this endpoint. */
  readonly isFormer?: boolean;
  readonly className?: string;
}

export function RuleAddress({ address, isFormer, className }: RuleAddressProps): ReactNode {
  const hidesIps = useHidesIps();
  const colon = address.lastIndexOf(":");
  const owner = useCluster((state) =>
    hidesIps ? ownerOf(address.slice(0, colon), sceneOf(state)) : undefined,
  );
  if (owner)
    return (
      <code className={className}>
        {owner}:<b>{address.slice(colon + 1)}</b>
      </code>
    );
  return hidesIps && isFormer ? (
    <span>{addressMessages().oldAddress}</span>
  ) : (
    <code className={className}>{address}</code>
  );
}
