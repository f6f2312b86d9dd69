/** Offers the page's terminal, and shows how to connect real clients to this tab's cluster. */
import { Check, Copy } from "lucide-react";
import { useEffect, useState } from "react";
import type { ReactNode } from "react";
import type { BridgeState } from "../../../worker/protocol/protocol";
import { attempt } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { PanelDialog } from "../../core/components/dialog";
import { GroupLabel } from "../../core/components/field";
import { copyText } from "../../core/components/copy-text";
import { menuMessages } from "../../../i18n/menus";
import { text } from "../../../i18n/text";
import { useCluster } from "../../core/scene/cluster-store";
import { closeLayer, openLayer, useLayer } from "../../core/navigation/navigation";
import { isOneFile } from "../../core/navigation/page-source";

/** How long the "copied" confirmation is shown. */
const COPIED_MS = 2000;

const LINE =
  "mono min-w-0 flex-1 rounded-md border border-line2 bg-bg px-2 py-1.5 text-xs break-all select-all";

/** A line to paste into a shell. */
function Line({ name, line }: { readonly name: string; readonly line: string }): ReactNode {
  const [copied, setCopied] = useState(false);
  useEffect(() => {
    if (!copied) return undefined;
    const timer = setTimeout(() => setCopied(false), COPIED_MS);
    return () => clearTimeout(timer);
  }, [copied]);
  const copy = (): void =>
    attempt(
      menuMessages().connect.copy(name),
      copyText(line).then(() => setCopied(true)),
    );
  return (
    <div className="grid gap-1">
      <GroupLabel as="span">{name}</GroupLabel>
      <div className="flex items-start gap-1.5">
        <code className={LINE}>{line}</code>
        <Button
          icon
          label={copied ? menuMessages().connect.copied : menuMessages().connect.copy(name)}
          onClick={copy}
        >
          {copied ? <Check size={14} /> : <Copy size={14} />}
        </Button>
      </div>
      <span role="status" className="sr-only">
        {copied ? menuMessages().connect.copied : ""}
      </span>
    </div>
  );
}

function stateOf(bridge: BridgeState): { readonly words: string; readonly tone: string } {
  if (isOneFile) return { words: menuMessages().connect.inFile, tone: "bg-dim" };
  if (bridge.status === "none") return { words: menuMessages().connect.none, tone: "bg-dim" };
  if (bridge.status === "locked")
    return { words: menuMessages().connect.locked, tone: bridge.isLost ? "bg-gold" : "bg-dim" };
  if (bridge.status === "connecting") return { words: menuMessages().connect.connecting, tone: "bg-gold" };
  if (!bridge.active) return { words: menuMessages().connect.elsewhere, tone: "bg-gold" };
  return { words: menuMessages().connect.connected, tone: "bg-ready" };
}

function Connection({ bridge }: { readonly bridge: BridgeState }): ReactNode {
  const { words, tone } = stateOf(bridge);
  return (
    <div className="grid gap-3">
      <p role="status" className="m-0 flex gap-2 text-sm leading-snug">
        <span className={`mt-[5px] size-2 flex-none rounded-full ${tone}`} aria-hidden />
        {words}
      </p>
      {bridge.status === "connected" && (
        <>
          <Line name={menuMessages().connect.sh} line={bridge.commands.sh} />
          <Line name={menuMessages().connect.powershell} line={bridge.commands.powershell} />
          <p className="m-0 text-xs leading-snug text-dim">{menuMessages().connect.hint}</p>
        </>
      )}
    </div>
  );
}

function openTerminal(): void {
  closeLayer("connect");
  openLayer({ name: "dock", tab: "kubectl" });
}

export function ConnectDialog(): ReactNode {
  const bridge = useCluster((state) => state.bridge);
  const anchor = useLayer("connect")?.anchor;
  const words = menuMessages().connect;
  return (
    <PanelDialog title={text.connect.use} anchor={anchor} onClose={() => closeLayer("connect")}>
      <div className="mb-2 grid justify-items-start gap-2">
        <p className="m-0 text-sm leading-snug">{words.builtIn}</p>
        <Button tone="primary" className="mb-3" onClick={openTerminal}>
          {words.openTerminal}
        </Button>
        <GroupLabel as="span">{words.ownShell}</GroupLabel>
      </div>
      <Connection bridge={bridge} />
    </PanelDialog>
  );
}
