/** Tabs for a manager's controllers, well-known ones first, and buttons that trigger some of them. */
import type { ReactNode } from "react";
import type { ControllerPicture } from "../../../../../scene/inside/controller-types";
import type { InsideView } from "../../../../../scene/inside/types";
import type { HttpRequestSpec } from "../../../../worker/protocol/protocol";
import { requestOrToast, attempt } from "../../../core/actions/requests";
import { Button, SelectButton } from "../../../core/components/button";
import { insideMessages } from "../../../../i18n/inside";
import { text } from "../../../../i18n/text";
import { lookInside } from "../../../core/navigation/inside";
import { run } from "../../../core/session/session-transport";
import { KEEP_IN_PICTURES } from "../../../core/components/picture-role";
import { play } from "../../../core/playback/controls";

const WELL_KNOWN: ReadonlyMap<string, string> = new Map([
  ["node-lifecycle-controller", "Node"],
  ["deployment-controller", "Deployment"],
  ["replicaset-controller", "ReplicaSet"],
  ["endpointslice-controller", "EndpointSlice"],
  ["endpoints-controller", "Endpoints"],
  ["serviceaccount-controller", "ServiceAccount"],
  ["serviceaccount-token-controller", "Token"],
  ["cloud-node-controller", "Node"],
  ["service-lb-controller", "Service"],
  ["node-route-controller", "Route"],
]);

export const loopName = (loop: string): string => WELL_KNOWN.get(loop) ?? loop.replace(/-controller$/, "");

export function LoopTabs({ view }: { readonly view: InsideView<ControllerPicture> }): ReactNode {
  const {
    component,
    host,
    loop,
    picture: { loops },
  } = view;
  const { controller: words, frame } = insideMessages();
  const others = loops.filter(({ name }) => !WELL_KNOWN.has(name));
  const first = [...WELL_KNOWN.keys()].flatMap((name) => loops.filter((one) => one.name === name));
  const open = (name: string): void => lookInside({ component, host, loop: name });
  return (
    <div className="chips loops" role="group" aria-label={words.controllers}>
      {first.map(({ name, isBusy }) => (
        <Button
          key={name}
          aria-pressed={name === loop}
          {...(name === loop && KEEP_IN_PICTURES)}
          data-busy={isBusy}
          title={isBusy ? words.busy : name}
          onClick={() => open(name)}
        >
          {loopName(name)}
        </Button>
      ))}
      <SelectButton
        aria-label={words.controllers}
        data-chosen={!WELL_KNOWN.has(loop)}
        {...(!WELL_KNOWN.has(loop) && KEEP_IN_PICTURES)}
        value={WELL_KNOWN.has(loop) ? "" : loop}
        onChange={({ target }) => open(target.value)}
      >
        <option value="" hidden>
          {frame.more(others.length)}
        </option>
        {[...first, ...others].map(({ name, isBusy }) => (
          <option key={name} value={name}>
            {loopName(name)}
            {isBusy ? " ●" : ""}
          </option>
        ))}
      </SelectButton>
    </div>
  );
}

const NAMESPACE: HttpRequestSpec = {
  method: "POST",
  path: "/api/v1/namespaces",
  body: { apiVersion: "v1", kind: "Namespace", metadata: { generateName: "team-" } },
};

const TOKEN_SECRET: HttpRequestSpec = {
  method: "POST",
  path: "/api/v1/namespaces/default/secrets",
  body: {
    apiVersion: "v1",
    kind: "Secret",
    type: "kubernetes.io/service-account-token",
    metadata: { generateName: "token-", annotations: { "kubernetes.io/service-account.name": "default" } },
  },
};

/** Triggers a controller that no stage action would wake. */
export function TriggerButton({ view: { component, loop } }: { readonly view: InsideView }): ReactNode {
  const { makeNamespace, makeSecret } = insideMessages().controller;
  const button = (id: string, label: string, work: () => Promise<unknown>): ReactNode => (
    <Button
      data-control={id}
      onClick={() =>
        attempt(
          label,
          work().then(() => play()),
        )
      }
    >
      {label}
    </Button>
  );
  if (component === "cloud-controller-manager")
    return button("add-worker", text.menu.addWorker, () => run({ type: "add-worker" }));
  if (loop === "serviceaccount-controller")
    return button("create-namespace", makeNamespace, () => requestOrToast(makeNamespace, NAMESPACE));
  return (
    loop === "serviceaccount-token-controller" &&
    button("create-token-secret", makeSecret, () => requestOrToast(makeSecret, TOKEN_SECRET))
  );
}
