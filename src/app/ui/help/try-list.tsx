/** Suggested experiments, each with buttons that perform it on the stage, followed by tips. */
import type { ReactNode } from "react";
import { hasCuts } from "../actions/host-actions";
import { actionsFor, contextOf, perform } from "../actions/registry";
import { isScalable } from "../actions/requests";
import { scaleTo } from "../actions/scaling";
import { writeController } from "../actions/write-controller";
import { Button } from "../components/button";
import { tries as inEnglish, type TryId } from "../../i18n/en/tries";
import { activeTranslations, text } from "../../i18n/text";
import { currentScene, useCluster } from "../store/cluster-store";
import type { Entity } from "../store/entity-mark";
import { openLayer, select, setDock } from "../store/navigation";

/** Call at render time, because the language can change. */
export const tryMessages = (): typeof inEnglish => activeTranslations?.tries ?? inEnglish;

const SCALE_UP_REPLICAS = 20;

interface TryButton {
  readonly label: string;
  readonly perform: () => void;
}

/** Builds a button that selects an entity and performs one of its menu actions. */
function actionButton(entity: Entity, action: string, label: string): TryButton {
  return {
    label,
    perform: () => {
      select(entity);
      const context = contextOf(entity);
      const found = actionsFor(context).find(({ id }) => id === action);
      if (found) perform(found, context);
    },
  };
}

/** The buttons that start each experiment. Empty where the cluster has no suitable target. */
function availableButtons(): readonly (readonly [TryId, readonly TryButton[]])[] {
  const words = tryMessages();
  const { hosts = {}, workloads = {}, pods = {} } = currentScene() ?? {};
  const workload = Object.values(workloads).find(({ kind, system }) => !system && isScalable(kind));
  const pod = workload?.pods.map((uid) => pods[uid]).find((one) => one?.actual === "ready");
  const worker = hosts[pod?.node ?? ""];
  const leader = Object.values(hosts).find(({ powered, etcd }) => powered && etcd?.role === "leader");
  const host = (id: string): Entity => ({ kind: "host", id });
  return [
    ["worker", worker ? [actionButton(host(worker.id), "power", words.off(worker.id))] : []],
    ["masters", leader ? [actionButton(host(leader.id), "power", words.off(leader.id))] : []],
    [
      "pod",
      pod
        ? [
            actionButton({ kind: "pod", id: pod.uid }, "delete-pod", words.delete(pod.name)),
            actionButton({ kind: "pod", id: pod.uid }, "crash-container", words.crash(pod.name)),
          ]
        : [],
    ],
    [
      "update",
      workload
        ? [
            {
              label: words.scale(workload.name, SCALE_UP_REPLICAS),
              perform: () => scaleTo(workload, SCALE_UP_REPLICAS),
            },
            actionButton({ kind: "workload", id: workload.id }, "set-image", words.image(workload.name)),
          ]
        : [],
    ],
    [
      "past",
      worker && !hasCuts(contextOf(host(worker.id)), worker.id)
        ? [actionButton(host(worker.id), "cut", words.cut(worker.id))]
        : [],
    ],
    ["terminal", [{ label: words.terminal, perform: () => setDock("kubectl") }]],
    ["client", [{ label: words.connect, perform: () => openLayer({ name: "connect" }) }]],
    ["controller", [{ label: text.top.controller, perform: writeController }]],
  ];
}

/** Renders text between backticks as code. */
const withCode = (message: string): ReactNode =>
  message.split("`").map((part, i) => (i % 2 === 1 ? <code key={i}>{part}</code> : part));

export function TryList({ close }: { readonly close: () => void }): ReactNode {
  // Re-render every virtual second, so that the buttons name pods that still exist.
  useCluster(({ clock }) => Math.floor(clock.time / 1_000_000));
  const { intro, items, more, facts } = tryMessages();
  return (
    <>
      <p className="mb-3 mt-3 text-mut">{intro}</p>
      <ol className="m-0 list-decimal space-y-4 pl-5 [overflow-wrap:anywhere]">
        {availableButtons().map(([id, buttons]) => (
          <li key={id} data-try={id}>
            <h3 className="font-[600]">{items[id].title}</h3>
            <p className="my-1">{withCode(items[id].explanation)}</p>
            <div className="flex flex-wrap gap-2">
              {buttons.map(({ label, perform: act }) => (
                <Button
                  key={label}
                  onClick={() => {
                    close();
                    act();
                  }}
                >
                  {label}
                </Button>
              ))}
            </div>
          </li>
        ))}
      </ol>
      <h3 className="mb-1 mt-5 font-[600]">{more}</h3>
      <ul className="m-0 list-disc space-y-1 pl-5 [overflow-wrap:anywhere]">
        {facts.map((fact) => (
          <li key={fact}>{withCode(fact)}</li>
        ))}
      </ul>
    </>
  );
}
