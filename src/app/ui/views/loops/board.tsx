/** The diagram below the masters' chips, at a known size. */
import type { ReactNode } from "react";
import type { LoopsView, ReconcilerView } from "../../../../scene/loops/types";
import type { DiagramParts } from "../../../../shared/contracts/views";
import { afterFirst } from "../../../../shared/text/path";
import { loopsMessages } from "../../../i18n/loops";
import { showDiagram } from "../../core/navigation/navigation";
import { useUi, type Highlighted } from "../../core/settings/ui-store";
import { styleOf, type Rect, type Size } from "../shared/kit/geometry";
import { useTruth } from "../shared/use-scene";
import { ControlPlaneFrame, Hub, ManagerCard } from "./control-plane";
import { EtcdTable } from "./etcd-table";
import {
  componentOf,
  foldersOf,
  hasPart,
  isInManager,
  isOnWorker,
  layOutLoops,
  MANAGER,
  runtimeOf,
  USER,
  type LoopsVariant,
} from "./layout";
import { LoopRow } from "./loop-row";
import { asReported, sentenceOf } from "./loop-text";
import { providerNeedOf } from "./parts";
import { FolderRow, ProviderCard } from "./provider-card";
import { recordRows } from "./record-rows";
import { RuntimeRow } from "./runtime-row";
import { isRuntimeActing, providerCallOf, stepOf } from "./step";
import { RECENT } from "./use-loops";
import { UserCard } from "./user-card";
import { UsersCard } from "./users-card";
import { LEG_SECONDS, legsOf, StepPath, Wires } from "./wires";
import { Worker } from "./worker";
import "./board.css";
import "./outlines.css";
import "./figure-board.css";
import "./slide-board.css";

interface BoardProps extends Pick<DiagramParts, "parts" | "loops"> {
  readonly view: LoopsView;
  readonly frame: Size;
  readonly variant: LoopsVariant;
  readonly hasUsers: boolean;
  readonly caption: Highlighted | undefined;
  readonly pointedMaster: string;
  readonly onPoint: (master: string) => void;
  readonly onChoose: (workloadId: string) => void;
}

function OtherWorkers({ count, box }: { readonly count: number; readonly box: Rect }): ReactNode {
  return (
    <button
      type="button"
      className="loops-card loops-worker text-mut"
      style={styleOf(box)}
      title={loopsMessages().otherWorkers(count)}
      onClick={() => showDiagram("machines")}
    >
      +{count}
    </button>
  );
}

export function Board(props: BoardProps): ReactNode {
  const { view, frame, variant, parts, caption, pointedMaster, onPoint, onChoose } = props;
  const isOnSlide = variant === "slide";
  const minFont = useUi((state) => (state.present && !isOnSlide ? 16 : 14));
  const { workers, otherWorkers, workload } = view;
  const loops = (useTruth() ? view.loops : view.loops.map(asReported)).filter((loop) =>
    hasPart(props, componentOf(loop)),
  );
  const records = view.records.filter(({ count }) => count !== 0);
  const layout = layOutLoops({
    frame,
    minFont,
    variant,
    parts,
    loops: view.loops,
    workers,
    hasOtherWorkers: otherWorkers > 0,
    hasUsers: props.hasUsers,
    recordCount: records.length,
    provider: providerNeedOf(
      view,
      props,
      caption !== undefined && providerCallOf(caption) === "load-balancer",
    ),
    hasFolders: view.folders !== undefined,
  });
  const { font, boxes } = layout;
  // A controller without a row acts as its manager.
  const drawn = loops.filter((loop) => boxes.has(loop.id) || !isInManager(loop));
  const step = caption && stepOf(caption, { ...view, loops: drawn });
  const isActing = (id: string): boolean => step?.actors.some((actor) => actor.id === id) ?? false;
  const rows = recordRows(records, layout.recordSlots, step?.written ?? [], parts !== undefined);
  const written = rows.find(({ record }) => step?.written.includes(record.id));
  // A deleted or unlisted record has no row, and its arrow must not point at another's.
  const freeSlot = layout.recordSlots.find(({ y }) => rows.every(({ box }) => box.y !== y));
  const legs = step ? legsOf(layout, step, written?.box, freeSlot) : [];
  const renderLoop = (loop: ReconcilerView): ReactNode => {
    const box = boxes.get(loop.id);
    const state = {
      isActing: isActing(loop.id),
      isRecent: view.time - loop.changedAt < RECENT,
      pointedMaster,
      isOnSlide,
      isStandalone: !isOnWorker(loop) && !(layout.manager && isInManager(loop)),
    };
    if (!box)
      return (
        <p key={loop.id} className="sr-only">
          {sentenceOf(loop)}
        </p>
      );
    return <LoopRow key={loop.id} loop={loop} box={box} font={font} {...state} />;
  };
  const renderRuntime = (host: string): ReactNode => {
    const box = boxes.get(runtimeOf(host));
    const acts = caption !== undefined && isRuntimeActing(caption, host);
    return box && <RuntimeRow host={host} box={box} font={font} isActing={acts} />;
  };
  return (
    <div
      className="loops-board"
      style={{ width: layout.size.w, height: layout.size.h, fontSize: font }}
      data-shape={layout.shape}
      data-variant={variant}
      data-figure={(variant !== "app" && !isOnSlide) || undefined}
      data-stepping={legs.length > 0 || undefined}
    >
      <ControlPlaneFrame layout={layout} onPoint={onPoint} />
      <Wires layout={layout} loops={loops} step={step} />
      {hasPart(layout, "etcd") && (
        <EtcdTable
          view={{ ...view, records }}
          layout={layout}
          rows={rows}
          step={step}
          delay={isOnSlide ? undefined : legs.length * LEG_SECONDS}
        />
      )}
      {hasPart(layout, "kube-apiserver") && (
        <Hub layout={layout} isActing={step?.at === "kube-apiserver" && !step.isStored} />
      )}
      <ManagerCard layout={layout} view={view} isActing={isActing(MANAGER)} />
      {loops.filter((loop) => !isOnWorker(loop)).map(renderLoop)}
      {boxes.has(USER) && (
        <UserCard
          box={layout.user}
          workloadId={workload}
          isActing={isActing(USER)}
          isOnSlide={isOnSlide}
          onChoose={onChoose}
        />
      )}
      {layout.users && <UsersCard box={layout.users} />}
      {[...layout.workers].map(([name, place]) => (
        <Worker key={name} name={name} place={place} font={font} view={view} isOnSlide={isOnSlide}>
          {loops.filter((loop) => isOnWorker(loop) && afterFirst(loop.id) === name).map(renderLoop)}
          {renderRuntime(name)}
          <FolderRow host={name} view={view} box={boxes.get(foldersOf(name))} font={font} />
        </Worker>
      ))}
      {view.provider && layout.provider && (
        <ProviderCard
          provider={view.provider}
          box={layout.provider}
          font={font}
          called={step?.providerCall && caption?.about}
        />
      )}
      {otherWorkers > 0 && <OtherWorkers count={otherWorkers} box={layout.otherWorkers} />}
      <StepPath
        key={JSON.stringify([caption?.path, caption?.about, caption?.key, step?.actors])}
        layout={layout}
        legs={legs}
      />
    </div>
  );
}
