/** The lanes of a usual change, without messages. A figure shows them until its first action. */
import type { ReactNode } from "react";
import { text } from "../../../i18n/text";
import { ComponentIcon } from "../../core/components/component-icon";
import { Frame } from "../shared/kit/frame";

const COMPONENTS = [
  "kube-apiserver",
  "etcd",
  "kube-controller-manager",
  "kube-scheduler",
  "kubelet",
] as const;

const FORMS = [{ name: "lanes", w: 52 }];

export function EmptyLanes(): ReactNode {
  const lanes = [
    ["kubectl", text.stage.you],
    ...COMPONENTS.map((name) => [name, text.stage.parts[name]] as const),
  ] as const;
  return (
    <Frame forms={FORMS} className="flex gap-[0.5em] px-[1em] pt-[0.5em]" aria-hidden>
      {lanes.map(([name, label]) => (
        <div key={name} className="flex min-w-0 flex-1 flex-col items-center">
          <b className="flex max-w-full items-center gap-1 truncate rounded-md bg-(--card2) px-2 py-1.5">
            <ComponentIcon name={name} /> {label}
          </b>
          <i className="w-0.5 flex-1 bg-(--line2)" />
        </div>
      ))}
    </Frame>
  );
}
