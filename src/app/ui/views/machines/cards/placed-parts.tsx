/** The components that a card's plan places. On a master, those on standby are only icons. */
import type { ReactNode } from "react";
import { text } from "../../../../i18n/text";
import type { HostView, ProcessView } from "../../../../worker/protocol/protocol";
import { right, styleOf, type Rect } from "../../shared/kit/geometry";
import { useTruth } from "../../shared/use-scene";
import { textScaleOf, type CardPlan } from "../layout/card-plans";
import { isStopped, transitionText } from "./process-attributes";
import { ProcessBox } from "./process-box";
import { VersionLabel } from "./version-label";

/** True if the API server's box has a line for its version. */
export const fitsApiVersion = (box: Rect | undefined): boolean =>
  box !== undefined && box.w >= 70 && box.h >= 62;

/** The width that the word "standby" needs beside an icon, for the smallest text. */
const STANDBY_WORD_WIDTH = 68;

export function PlacedParts({ host, plan }: { readonly host: HostView; readonly plan: CardPlan }): ReactNode {
  const truth = useTruth();
  const { form, parts, runtime, covered } = plan;
  const server = parts.get("kube-apiserver");
  const isIcon = (process: ProcessView): boolean =>
    form !== "signs" &&
    process.role === "standby" &&
    !(truth && isStopped(process)) &&
    transitionText(process) === "" &&
    !covered;
  /** An icon stays at the end of its line to the API server, and the word takes the rest of its row. */
  const split = (row: Rect): readonly [icon: Rect, word: Rect] => {
    const [w, rest] = [row.h + 2, row.w - row.h - 2];
    return server && server.x < row.x
      ? [
          { ...row, w },
          { ...row, x: row.x + w, w: rest },
        ]
      : [
          { ...row, x: right(row) - w, w },
          { ...row, w: rest },
        ];
  };
  const placed = [...parts].flatMap(([name, rect]) => {
    const process = host.processes.find((one) => one.name === name);
    return process ? { process, rect, isIcon: isIcon(process) } : [];
  });
  const words = placed.flatMap((one) => (one.isIcon ? [split(one.rect)[1]] : []));
  const word = words[Math.floor((words.length - 1) / 2)];
  return (
    <>
      {placed.map(({ process, rect, isIcon: hasNoName }) => {
        const { name } = process;
        const isSlot = name === "containerd" && truth && process.stopped;
        return (
          <ProcessBox
            key={name}
            process={process}
            rect={hasNoName ? split(rect)[0] : isSlot ? (runtime ?? rect) : rect}
            form={hasNoName ? "signs" : form}
            hidden={covered?.includes(name) === true}
            learner={name === "etcd" ? host.learner : undefined}
          >
            {name === "kube-apiserver" && fitsApiVersion(rect) && (
              <VersionLabel component={name} version={host.apiServerVersion} />
            )}
          </ProcessBox>
        );
      })}
      {word && word.w >= textScaleOf(form) * STANDBY_WORD_WIDTH && (
        <span className="grid place-items-center leading-none text-mut" style={styleOf(word)} aria-hidden>
          {text.stage.standby}
        </span>
      )}
    </>
  );
}
