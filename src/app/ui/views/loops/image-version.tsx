/** The version of a record's or a pod's image. That of the workload's spec is filled, and the others are outlined. */
import type { ReactNode } from "react";
import type { LoopsView } from "../../../../scene/loops/types";

interface ImageVersionProps {
  readonly version: string;
  readonly view: LoopsView;
}

export function ImageVersion({ version, view: { records, workload } }: ImageVersionProps): ReactNode {
  const isCurrent = records.find(({ id }) => id === workload)?.imageVersion === version;
  return (
    <b className="loops-version" data-image-version={version} data-current={isCurrent || undefined}>
      {version}
    </b>
  );
}
