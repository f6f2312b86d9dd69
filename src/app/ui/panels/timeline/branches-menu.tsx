/** Menu for switching to, comparing, renaming and deleting the session's branches. */
import { clsx } from "clsx";
import { Columns2, GitBranch, Pencil, Trash2 } from "lucide-react";
import { Popover } from "radix-ui";
import { useState } from "react";
import type { ReactNode } from "react";
import { prompt } from "../../core/actions/prompt";
import { attempt } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { FloatingCard } from "../../core/components/card";
import { branchMessages } from "../../../i18n/branches";
import { clockText, text } from "../../../i18n/text";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { useUi } from "../../core/settings/ui-store";
import { sendToWorker } from "../../core/session/worker-connection";
import { compareWith, switchToBranch } from "../../core/playback/time-navigation";
import type { BranchView } from "../../../worker/protocol/protocol";
import { branchName } from "../../../i18n/branch-name";
import { splitUndoSteps } from "./undo-steps";

function rename(branch: BranchView): void {
  void prompt({ title: branchMessages().namePrompt, value: branchName(branch), type: "text" }).then(
    (input) => {
      if (input === null) return;
      const name = input.trim().slice(0, 100);
      attempt(branchMessages().rename(name), sendToWorker({ t: "name-branch", branch: branch.id, name }));
    },
  );
}

function Row(props: {
  readonly branch: BranchView;
  readonly current: boolean;
  readonly opened: number;
  readonly close: () => void;
}): ReactNode {
  const { branch, current, opened, close } = props;
  const name = branchName(branch);
  const from = Math.max(0, branch.from - opened);
  return (
    <li className="flex items-center gap-1">
      <button
        type="button"
        className={clsx(
          "flex min-h-8 min-w-0 flex-1 items-center justify-between gap-2.5 rounded-md px-2 text-left",
          current ? "bg-card2 font-semibold opacity-100" : "hover:bg-card2",
        )}
        aria-current={current}
        disabled={current}
        aria-label={current ? `${name}, ${branchMessages().current}` : text.branches.switchTo(name)}
        onClick={() => {
          close();
          attempt(text.branches.switchTo(name), switchToBranch(branch.id));
        }}
      >
        <span className="truncate">{name}</span>
        <span translate="no" className="mono flex-none text-xs text-mut">
          {current
            ? branchMessages().current
            : branchMessages().until(clockText(from), clockText(branch.to - opened))}
        </span>
      </button>
      <Button
        icon
        tone="plain"
        label={branchMessages().compare(name)}
        disabled={current}
        onClick={() => {
          close();
          attempt(branchMessages().compare(name), compareWith(branch.id));
        }}
      >
        <Columns2 size={14} />
      </Button>
      <Button
        icon
        tone="plain"
        label={branchMessages().rename(name)}
        onClick={() => {
          close();
          rename(branch);
        }}
      >
        <Pencil size={14} />
      </Button>
      <Button
        icon
        tone="plain"
        label={branchMessages().drop(name)}
        disabled={current}
        onClick={() =>
          attempt(branchMessages().drop(name), sendToWorker({ t: "drop-branch", branch: branch.id }))
        }
      >
        <Trash2 size={14} />
      </Button>
    </li>
  );
}

export function BranchesMenu(): ReactNode {
  const [open, setOpen] = useState(false);
  const view = useCluster((state) => state.branches);
  const { listed, steps } = splitUndoSteps(view);
  const present = useUi((state) => state.present);
  const opened = useCluster((state) => sceneOf(state)?.openedAt ?? 0);
  const list = (branches: readonly BranchView[]): ReactNode => (
    <ul className="m-0 grid list-none grid-cols-1 gap-0.5 p-0">
      {branches.map((branch) => (
        <Row
          key={branch.id}
          branch={branch}
          current={branch.id === view.current}
          opened={opened}
          close={() => setOpen(false)}
        />
      ))}
    </ul>
  );
  return (
    <Popover.Root open={open} onOpenChange={setOpen}>
      <Popover.Trigger asChild>
        <Button
          aria-label={branchMessages().open(listed.length)}
          title={branchMessages().title}
          className="flex-none gap-1"
        >
          <GitBranch size="1em" aria-hidden />
          <span className="max-lg:hidden">{branchMessages().title}</span>
          {listed.length}
        </Button>
      </Popover.Trigger>
      <Popover.Portal>
        <FloatingCard
          as={Popover.Content}
          className="z-dialog max-w-[96vw] p-4"
          side="top"
          align="end"
          sideOffset={10}
          collisionPadding={8}
          aria-label={branchMessages().title}
        >
          <div className="w-[428px] max-w-full" style={{ zoom: present ? 1.4 : 1 }}>
            <h2 className="mb-2 text-sm font-semibold">{branchMessages().title}</h2>
            <div className="max-h-[40vh] overflow-y-auto">
              {list(listed)}
              {steps.length > 0 && (
                <details>
                  <summary className="cursor-pointer px-2 py-1.5 text-mut">
                    {branchMessages().undoSteps(steps.length)}
                  </summary>
                  {list(steps)}
                </details>
              )}
            </div>
            <p className="mt-3 text-xs leading-snug text-dim">{branchMessages().hint}</p>
          </div>
        </FloatingCard>
      </Popover.Portal>
    </Popover.Root>
  );
}
