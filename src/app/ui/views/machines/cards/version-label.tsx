import type { ReactNode } from "react";
import type { HostView } from "../../../../worker/protocol/protocol";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";

interface VersionLabelProps {
  readonly version: string | undefined;
  readonly component: "kubelet" | "kube-apiserver";
  readonly prefix?: string;
}

/** A component's version, shown only while the cluster's versions differ. The newest is emphasized. */
export function VersionLabel({ version, component, prefix }: VersionLabelProps): ReactNode {
  const newest = useCluster((state) => sceneOf(state)?.health.versions?.at(-1));
  if (!newest || !version) return null;
  return (
    <span
      className="version"
      data-version={component}
      data-newest={version === newest}
      title={`${component} ${version}`}
    >
      {prefix}
      {version.split(/[-+]/, 1)}
    </span>
  );
}

/** The kubelet's version. `withApi` adds the API server's, if that differs. */
export function MachineVersion(props: { readonly host: HostView; readonly withApi?: boolean }): ReactNode {
  const { node, apiServerVersion } = props.host;
  return (
    <span className="versions">
      <VersionLabel component="kubelet" version={node?.version} />
      {props.withApi && apiServerVersion !== node?.version && (
        <VersionLabel component="kube-apiserver" version={apiServerVersion} prefix="API " />
      )}
    </span>
  );
}
