/** Actions that start and stop a component. */
import { text } from "../../i18n/text";
import { isComponent } from "../../../shared/contracts/components";
import { canStartAndStop, shellLineOf, type StartStopCommand } from "../../../shared/contracts/start-stop";
import { useCluster } from "../store/cluster-store";
import { run } from "../store/session-transport";
import { attempt } from "./requests";
import type { Action, ActionContext } from "./types";

/** Start for a stopped component, Stop for any other, and undefined if the entity supports neither. */
export function startStopCommandOf({ scene, entity }: ActionContext): StartStopCommand | undefined {
  if (entity?.kind !== "process" || useCluster.getState().config.twin !== undefined) return undefined;
  const [name = "", component = ""] = entity.id.split("/");
  const host = scene?.hosts[name];
  const process = host?.processes.find(({ id }) => id === entity.id);
  if (!host || !process || !isComponent(component) || !canStartAndStop(host.kind, component))
    return undefined;
  return { type: process.stopped ? "start-component" : "stop-component", host: name, component };
}

function createAction(verb: "start" | "stop"): Action {
  const type = `${verb}-component` as const;
  const label = (context: ActionContext): string => {
    const { host = "", component = "" } = startStopCommandOf(context) ?? {};
    return text.menu[verb](component, component === "kube-proxy" ? text.menu.allNodes : host);
  };
  return {
    id: type,
    buttonKey: "start-stop",
    group: "selected",
    main: () => text.selection[verb],
    label,
    of: (named) => named,
    kubectl: (context) => {
      const command = startStopCommandOf(context);
      return command ? shellLineOf(command) : "";
    },
    shown: (context) => startStopCommandOf(context)?.type === type,
    enabled: (context) => {
      const { host = "", component } = startStopCommandOf(context) ?? {};
      return component === "kube-proxy" || context.scene?.hosts[host]?.powered === true;
    },
    harms: ({ entity }) => (verb === "stop" ? entity?.id : undefined),
    perform: (context) => {
      const command = startStopCommandOf(context);
      if (command) attempt(label(context), run({ ...command, type }));
    },
  };
}

export const startAction = createAction("start");
export const stopAction = createAction("stop");
