import { Plug } from "lucide-react";
import type { ReactNode } from "react";
import { text } from "../../../i18n/text";
import { Button } from "../../core/components/button";
import { useCluster } from "../../core/scene/cluster-store";
import { openLayer } from "../../core/navigation/navigation";

/** Shown if the server has a bridge, but clients cannot reach this tab. Only a lost connection gets a dot. */
export function ConnectMark(): ReactNode {
  const isLocked = useCluster(({ bridge }) => bridge.status === "locked");
  const isLost = useCluster(({ bridge }) => "isLost" in bridge);
  if (!isLocked && !isLost) return null;
  return (
    <Button
      label={isLost ? text.connect.lost : text.connect.use}
      data-marked={isLost || undefined}
      onClick={({ currentTarget }) =>
        openLayer({ name: "connect", anchor: currentTarget.getBoundingClientRect() })
      }
    >
      <Plug size="1.1em" aria-hidden />
      <span className="max-lg:hidden">{text.transport.kubectl}</span>
    </Button>
  );
}
