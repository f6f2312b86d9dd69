import { Plug } from "lucide-react";
import type { ReactNode } from "react";
import { text } from "../../../i18n/text";
import { Button } from "../../core/components/button";
import { useCluster } from "../../core/scene/cluster-store";
import { openLayer } from "../../core/navigation/navigation";

/** Shown if the server has a bridge but the page lacks its key, so clients cannot reach this tab. */
export function ConnectMark(): ReactNode {
  const isLocked = useCluster(({ bridge }) => bridge.status === "locked");
  if (!isLocked) return null;
  return (
    <Button label={text.connect.shutOut} data-marked onClick={() => openLayer({ name: "connect" })}>
      <Plug size="1.1em" aria-hidden />
      <span className="max-lg:hidden">{text.transport.kubectl}</span>
    </Button>
  );
}
