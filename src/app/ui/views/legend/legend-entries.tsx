/** Every symbol of the stage, with its meaning. */
import type { ReactNode } from "react";
import { Ban, HardDrive, Power, Scissors, Tag, Turtle, Unplug } from "lucide-react";
import { FAULT_SIGNS } from "../../core/components/fault-signs";
import { ComponentIcon } from "../../core/components/component-icon";
import { LoopStateIcon } from "../../core/components/loop-state-icon";
import { Cross, Crown, Disk, Lock, PodStateIcon } from "../../core/components/glyphs";
import type { PodIconName } from "../../core/components/glyphs";
import type { LegendMessages } from "../../../i18n/en/legend";
import { faultMessages } from "../../../i18n/faults";
import { text } from "../../../i18n/text";
import type { PodRevision } from "../../../../scene/model/pods";
import { Arrow } from "../shared/kit/arrow";
import { LINE_MEANINGS, type LineMeaning, type LineState } from "../shared/kit/line-styles";
import { Restarts } from "../shared/kit/pod";
import { NO_ENTRY, SHAPE_SIGNS, sign } from "./shape-signs";

const pod = (look: PodIconName, fill: string): ReactNode => (
  <span
    className="pod size-6"
    data-level="square"
    data-ghost={look === "believed" || undefined}
    data-look={look}
    data-fill={fill}
  >
    <PodStateIcon look={look} size={12} />
  </span>
);

const revision = (which: PodRevision): ReactNode => (
  <span className="pod size-6" data-level="square" data-look="ready" data-fill="full" data-revision={which}>
    {which === "new" && <i className="pod-corner" />}
  </span>
);

const line = (meaning: LineMeaning, state?: LineState): ReactNode => (
  <svg className="overflow-visible text-lg" width="40" height="12" aria-hidden>
    <Arrow
      points={[
        [0, 6],
        [40, 6],
      ]}
      meaning={meaning}
      state={state}
    />
  </svg>
);

type Entry = readonly [means: string, sign: ReactNode];

interface Group {
  readonly title: string;
  readonly entries: readonly Entry[];
}

const pods = (signs: LegendMessages["signs"]): Entry[] => [
  [signs.ready, pod("ready", "full")],
  [signs["not-ready"], pod("not-ready", "half")],
  [signs.creating, pod("creating", "low")],
  [signs.pending, pod("pending", "none")],
  [signs.crash, pod("crash", "none")],
  [signs.terminating, pod("terminating", "full")],
  [signs.succeeded, pod("succeeded", "full")],
  [signs.unknown, pod("unknown", "none")],
  [signs.believed, pod("believed", "none")],
  [
    signs.letter,
    <b key="letter" className="sign">
      W
    </b>,
  ],
  [
    signs.versions,
    <span key="versions" className="flex gap-0.5 *:size-2.5">
      {[0, 1, 2, 3].map((shape) => (
        <i key={shape} data-shape={shape} />
      ))}
    </span>,
  ],
  [signs.oldRevision, revision("old")],
  [signs.newRevision, revision("new")],
  [signs.restarts, <Restarts key="restarts" count={2} />],
  [signs.readyContainers, <b key="ready">1/2</b>],
  [
    signs.backoff,
    <b key="backoff" className="text-bad">
      40s
    </b>,
  ],
  [signs.standIn, "≈"],
  [signs.left, <Cross key="left" />],
  [
    signs.bar,
    <span key="bar" className="stack">
      <i className="w-6" data-look="ready" />
      <i className="w-3" data-look="crash" />
    </span>,
  ],
  [signs.volume, <Disk key="volume" />],
];

const machines = (signs: LegendMessages["signs"]): Entry[] => [
  [
    signs.crown,
    <span key="crown" className="lead">
      <Crown size={17} />
    </span>,
  ],
  [signs.active, <span key="active" className="h-5 w-9 rounded-sm border border-line2 bg-card2" />],
  [
    signs.standby,
    <span key="standby" className="rounded-md border border-line2 p-0.5 text-mut">
      <ComponentIcon name="kube-scheduler" />
    </span>,
  ],
  [signs.slot, <span key="slot" className="h-5 w-9 rounded-sm border-2 border-dotted border-(--pull)" />],
  [signs.starting, <span key="starting" className="launching h-5 w-9 rounded-sm" />],
  [
    signs.stopped,
    <s key="stopped" className="hatched rounded-sm border border-bad px-1 text-bad">
      etcd
    </s>,
  ],
  [
    signs.etcdValue,
    <code key="value" className="etcd-value text-xs!">
      3
    </code>,
  ],
  [signs.learner, <span key="learner">40 %</span>],
  [
    signs.version,
    <span key="version" className="version" data-newest>
      v1
    </span>,
  ],
  [signs.countdown, sign(<path d="M8 2a6 6 0 1 1-6 6" stroke="var(--gold)" strokeWidth="3" />)],
  [signs.rules, <ComponentIcon key="rules" name="rules" />],
  [signs.uninitialized, <Ban key="uninitialized" size={16} />],
  [signs.cordon, <Lock key="cordon" size={16} />],
  [
    signs.off,
    <span key="off" className="power">
      <Power size={14} strokeWidth={2.4} />
    </span>,
  ],
  [signs.reportedReady, text.stage.maybeReady],
  ...FAULT_SIGNS.map(([fault, Sign]): Entry => [
    faultMessages()[fault].sign,
    <Sign key={fault} size={16} className="text-gold" />,
  ]),
  [signs.slowDisk, <HardDrive key="slowDisk" size={16} className="text-gold" />],
  [
    signs.meter,
    <span key="meter" className="bar">
      <b className="w-4" />
      <u className="w-10" />
      <i className="left-6" />
    </span>,
  ],
  [
    signs.taint,
    <span key="taint" className="node-chips">
      <span data-legend-sample="taint">
        <Ban size={13} />
        gpu
      </span>
    </span>,
  ],
  [
    signs.label,
    <span key="label" className="node-chips">
      <span>
        <Tag size={13} />
        ssd
      </span>
    </span>,
  ],
  [
    signs.rejection,
    <span key="rejection" className="rejection">
      <Cross />
      CPU
    </span>,
  ],
];

const lines = ({ signs, meanings, lineStates }: LegendMessages): Entry[] => [
  ...LINE_MEANINGS.map((meaning): Entry => [meanings[meaning], line(meaning)]),
  ...(["ok", "current", "failed"] as const).map((state): Entry => [
    lineStates[state],
    line("request", state),
  ]),
  [signs.rail, <span key="rail" className="h-3.5 w-9 rounded-t-md border-2 border-b-0 border-pull" />],
  [
    signs.quorum,
    <span key="quorum" className="masters-ticks [--tick:0.9em]">
      <i data-ticked />
      <i data-ticked />
      <i />
    </span>,
  ],
  [
    signs.hop,
    <b key="hop" className="size-5 rounded-full bg-gold text-center leading-5 text-bg">
      1
    </b>,
  ],
  [signs.refused, NO_ENTRY],
  [signs.cut, <Scissors key="cut" size={16} className="text-bad" />],
  [signs.bad, <Turtle key="bad" size={16} className="text-gold" />],
];

const loops = (signs: LegendMessages["signs"]): Entry[] => [
  ...(["settled", "working", "held", "blocked"] as const).map((state): Entry => [
    signs[state],
    <LoopStateIcon key={state} state={state} />,
  ]),
  [signs.loopStopped, <LoopStateIcon key="stopped" state="stopped" />],
  [signs.disconnected, <Unplug key="disconnected" size={16} className="text-bad" />],
  [
    signs.loopPath,
    <b key="path" className="text-gold">
      1 2 3
    </b>,
  ],
];

export function legendGroups(words: LegendMessages): readonly Group[] {
  const { groups, signs, shapes, figures } = words;
  return [
    { title: groups.pods, entries: pods(signs) },
    { title: groups.machines, entries: machines(signs) },
    { title: groups.lines, entries: lines(words) },
    { title: groups.loops, entries: loops(signs) },
    { title: groups.messages, entries: SHAPE_SIGNS.map((one) => [shapes[one.shape], one.sign]) },
    {
      title: groups.parts,
      entries: Object.entries(text.stage.parts).map(([part, name]) => [
        name,
        <ComponentIcon key={part} name={part} />,
      ]),
    },
    { title: groups.figures, entries: Object.values(figures).map(({ name, means }) => [means, name]) },
  ];
}
