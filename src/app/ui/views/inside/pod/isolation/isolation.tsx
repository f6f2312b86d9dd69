/** The isolation tab of a pod's view: what one of its containers has, beside what the node has. */
import type { ReactNode } from "react";
import { isolationMessages } from "../../../../../i18n/isolation";
import { text } from "../../../../../i18n/text";
import type { PodContainer, PodDetail } from "../../../../../../scene/pod/types";
import { placeOfPod, type InsidePlace } from "../../../../../../shared/contracts/components";
import { lookInside } from "../../../../core/navigation/inside";
import { useNavigation } from "../../../../core/navigation/navigation";
import { useUi } from "../../../../core/settings/ui-store";
import type { Form } from "../../../shared/kit/forms";
import { Frame } from "../../../shared/kit/frame";
import { useIsOnSlide } from "../../../shared/on-slide";
import { Band, missingHeadline } from "../band";
import { FaultButton, useContainerMenu } from "../container-faults";
import { Header } from "../header";
import { headlineOf, type Headline } from "../headline";
import { hasProcess } from "../labels";
import { useCanAct, useComparedPod, usePodBefore, type ContentProps, type PodResponse } from "../use-pod";
import { IsolationDrawing } from "./drawing";
import "./isolation.css";
import { rowsOf, runningOf } from "./rows";

type Choice = NonNullable<InsidePlace["isolation"]>;

const FORMS: readonly Form[] = [
  { name: "wide", w: 44, maxScale: 1.4 },
  { name: "upright", w: 25, maxScale: 1.4 },
];

/** By default, an init container while it runs, and otherwise the container that kubectl would choose. */
function chosenContainer({ containers, isolation }: PodDetail, wanted?: string): PodContainer | undefined {
  const init = containers.find((one) => one.role === "init" && hasProcess(one));
  const name = wanted ?? init?.name ?? isolation?.defaultContainer;
  return containers.find((one) => one.name === name);
}

function isolationHeadline(pod: PodDetail, container: PodContainer): Headline {
  const { headline } = isolationMessages();
  const { name } = container;
  const [running, node] = [runningOf(pod, name), pod.isolation?.node];
  if (!running)
    return {
      sentence: headline.notRunning(name),
      more: node?.isOff ? headline.off(node.name) : headlineOf(pod, true).sentence,
    };
  const opened = rowsOf(pod, container).flatMap(({ openedBy = [] }) => openedBy);
  const fields = [...new Set(opened), ...(running.hasHostIpc ? ["hostIPC"] : [])];
  if (fields.length > 0) return { sentence: headline.open(name), more: headline.fields(fields) };
  const { main, hostPid } = running.processes;
  const more = running.sandboxRuntime === undefined ? headline.pids(main.name, hostPid, main.pid) : "";
  return { sentence: headline.closed(name), more };
}

interface ChooserProps {
  readonly pod: PodDetail;
  readonly current: string | undefined;
  readonly choice: Choice;
}

const ContainerChooser = ({ pod, current, choice }: ChooserProps): ReactNode => (
  <select
    className="btn"
    data-control="container"
    aria-label={isolationMessages().choose}
    value={current ?? ""}
    onChange={({ target: { value: container } }) =>
      lookInside({ ...placeOfPod(pod.namespace, pod.name), isolation: { ...choice, container } })
    }
  >
    {current === undefined && <option value="">{isolationMessages().choose}</option>}
    {pod.containers.map(({ name }) => (
      <option key={name}>{name}</option>
    ))}
  </select>
);

function headlineFor(pod: PodDetail, choice: Choice, showsActual: boolean): Headline {
  const { headline } = isolationMessages();
  const container = chosenContainer(pod, choice.container);
  if (!showsActual) return { ...headlineOf(pod, false), more: headline.hidden(text.top.truth) };
  // The response for the other tab stays until this one's arrives.
  if (!pod.isolation) return { sentence: "", more: "" };
  return container
    ? isolationHeadline(pod, container)
    : { sentence: headline.unknown(choice.container ?? ""), more: "" };
}

export function IsolationContent(props: ContentProps & { readonly choice: Choice }): ReactNode {
  const { target, tools, response, choice } = props;
  const showsActual = useUi(({ truth }) => truth);
  const found: Partial<PodResponse> = response instanceof Error ? {} : response;
  const { viewed: pod } = found;
  const { namespace, name } = pod ?? target;
  const before = usePodBefore(target, pod?.uid) ?? found.before;
  const isOnSlide = useIsOnSlide();
  const hiddenKinds = useNavigation(({ diagram }) => (isOnSlide ? diagram.hiddenKinds : undefined)) ?? [];
  const hidden = [...hiddenKinds, ...choice.hidden.map((option) => option.replace(/^no-/, ""))];
  const container = pod && chosenContainer(pod, choice.container);
  const other = useComparedPod(target);
  const otherContainer = other?.node === pod?.node ? other && chosenContainer(other) : undefined;
  const neighbor = other && otherContainer && { pod: other, container: otherContainer };
  const { sentence, more } = pod ? headlineFor(pod, choice, showsActual) : missingHeadline(target, response);
  const openMenu = useContainerMenu(pod, showsActual);
  const canCrash = useCanAct() && pod?.goneAt === undefined;
  return (
    <div className="opened pod-inside isolation" data-inside-pod={`${namespace}/${name}`}>
      <Header name={name} pod={pod} before={before} container={container?.name}>
        {canCrash && pod && container && (
          <FaultButton fault="crash" pod={pod} container={container} showsActual={showsActual} />
        )}
        {pod && (pod.containers.length > 1 || (pod.isolation && !container)) && (
          <ContainerChooser pod={pod} current={container?.name} choice={choice} />
        )}
        {tools}
      </Header>
      {pod?.isolation && container && showsActual ? (
        <Frame
          className="isolation-picture"
          forms={FORMS}
          onClick={openMenu}
          subject={`${pod.uid} ${container.name} ${hidden.join()} ${neighbor?.pod.uid}`}
        >
          <IsolationDrawing
            pod={pod}
            container={container}
            before={before}
            hidden={hidden}
            neighbor={neighbor}
          />
        </Frame>
      ) : (
        <div className="picture-frame" />
      )}
      <Band sentence={sentence} more={more} replacement={pod?.replacement} />
    </div>
  );
}
