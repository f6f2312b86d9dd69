/** Controls to pick a Service and send a request to it. */
import type { ReactNode } from "react";
import type { ProxyPicture } from "../../../../../scene/inside/proxy-types";
import type { InsideView } from "../../../../../scene/inside/types";
import { attempt } from "../../../core/actions/requests";
import { Button, SelectButton } from "../../../core/components/button";
import { insideMessages } from "../../../../i18n/inside";
import { lookInside } from "../../../core/navigation/inside";
import { run } from "../../../core/session/session-transport";
import { sendToWorker } from "../../../core/session/worker-connection";
import { KEEP_IN_PICTURES } from "../../../core/components/picture-role";
import { play } from "../../../core/playback/controls";

export interface ProxyProps {
  readonly view: InsideView<ProxyPicture>;
}

export function ServiceChoice({
  view: {
    component,
    host,
    picture: { services, chosen },
  },
}: ProxyProps): ReactNode {
  if (chosen === "") return null;
  return (
    <SelectButton
      aria-label="Service"
      {...KEEP_IN_PICTURES}
      value={chosen}
      onChange={({ target }) => lookInside({ component, host, detail: target.value })}
    >
      {[...new Set([...services, chosen])].map((key) => (
        <option key={key} value={key}>
          {key.replace(/^default\//, "")}
        </option>
      ))}
    </SelectButton>
  );
}

export function SendRequest({ view: { component, host, picture, stale } }: ProxyProps): ReactNode {
  const { namespace, service, now, chosen, isOrphaned } = picture;
  const label = insideMessages().proxy.send;
  const sendTo = async (port: number): Promise<void> => {
    await run({ type: "send-request", host, namespace, service, port });
    const query = { component, host, detail: chosen };
    // An unhealthy component's round is narrated only if it is requested by id.
    const view = isOrphaned || stale ? await sendToWorker({ t: "inside", query }) : undefined;
    lookInside({ ...query, round: view?.round?.id });
    await play();
  };
  return (
    <Button
      className="send-request"
      data-control="send-one-request"
      disabled={!now}
      onClick={() => now && attempt(label, sendTo(now.port))}
    >
      {label}
    </Button>
  );
}
