/** Meters for a worker's allocatable resources, requests, limits and usage. */
import type { ReactNode } from "react";
import type { HostView } from "../../../worker/protocol/protocol";
import { bytesText, coresText, text } from "../../../i18n/text";
import { useTruth } from "../use-scene";

interface MeterProps {
  readonly name: string;
  readonly total: number;
  readonly requested: number;
  readonly limits: number;
  readonly used: number;
  readonly say: (amount: number) => string;
}

const percent = (part: number, total: number): string =>
  `${total > 0 ? Math.min(100, (part / total) * 100).toFixed(1) : 0}%`;

function Meter({ name, total, requested, limits, used, say: format }: MeterProps): ReactNode {
  const title = text.stage.usage(name, format(requested), format(limits), format(used));
  return (
    <div className="meter" title={title}>
      <span>{name}</span>
      <div className="bar" role="img" aria-label={title}>
        <b style={{ width: percent(requested, total) }} />
        {limits > 0 && <u style={{ width: percent(limits, total) }} />}
        {used > 0 && <i style={{ left: percent(used, total) }} />}
      </div>
    </div>
  );
}

export function Meters({ host }: { readonly host: HostView }): ReactNode {
  const truth = useTruth();
  const { node } = host;
  return (
    <>
      <Meter
        name={text.stage.cpu}
        total={node?.cpuAllocatableMilli ?? 0}
        requested={node?.cpuRequestedMilli ?? 0}
        limits={node?.cpuLimitsMilli ?? 0}
        used={truth ? host.cpuUsedMilli : 0}
        say={coresText}
      />
      <Meter
        name={text.stage.memory}
        total={node?.memoryAllocatableBytes ?? 0}
        requested={node?.memoryRequestedBytes ?? 0}
        limits={node?.memoryLimitsBytes ?? 0}
        used={truth ? host.memoryUsedBytes : 0}
        say={bytesText}
      />
    </>
  );
}
