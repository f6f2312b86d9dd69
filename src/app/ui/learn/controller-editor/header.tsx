/** The pane's top row: the file menu, Run and the tests. */
import { ChevronDown, X } from "lucide-react";
import { DropdownMenu } from "radix-ui";
import type { ReactNode } from "react";
import { editorMessages } from "../../../i18n/controller-editor";
import { Button } from "../../core/components/button";
import { download } from "../../core/components/download";
import { Choice, MenuItem } from "../../core/components/menu";
import { MenuButton } from "../../core/components/menu-button";
import { useCluster } from "../../core/scene/cluster-store";
import { openController, useController, useExercise } from "../../core/navigation/controller";
import { closeLayer, useIsOpen } from "../../core/navigation/navigation";
import { EXERCISE_CHOICES } from "../../core/navigation/layers";
import { toast } from "../../core/settings/ui-store";
import { useDrafts, type DraftId } from "./drafts";
import { collapsePane, replaceText, runCode, starterOf, testCode, usePane } from "./pane-store";
import { PADDING, Row } from "./parts";

interface Props {
  readonly id: DraftId;
  readonly name: string;
  readonly content: string;
}

/** Replaces a draft, and says where to find its previous text. */
export function replaceWithNotice(id: DraftId, content: string): void {
  replaceText(id, content);
  if (useDrafts.getState()[id]?.backups.length) toast("info", editorMessages().backedUp, "");
}

function FileItems({ id, name, content }: Props): ReactNode {
  const messages = editorMessages();
  const exercise = useExercise();
  const passed = useController((state) => state.passed);
  const backups = useDrafts((drafts) => drafts[id]?.backups);
  const options = EXERCISE_CHOICES.map((value) => ({
    value,
    label: messages.exercises[value].title,
    ...(passed.includes(value) && { hint: `✓ ${messages.passed}` }),
  }));
  return (
    <>
      <Choice value={exercise} options={options} onChoose={openController} />
      <DropdownMenu.Separator className="menu-line" />
      <MenuItem onSelect={() => download(name, content)}>{messages.download}</MenuItem>
      <MenuItem onSelect={() => replaceWithNotice(id, starterOf(id))}>{messages.reset}</MenuItem>
      {backups?.map((backup, index) => (
        <MenuItem key={backup} onSelect={() => replaceWithNotice(id, backup)}>
          {messages.restore(index + 1, backup.trimEnd().split("\n").length)}
        </MenuItem>
      ))}
    </>
  );
}

export function Header(props: Props): ReactNode {
  const messages = editorMessages();
  const { starting, collapsed } = usePane();
  const showsTests = useIsOpen("tests");
  const hasCluster = useCluster(({ status }) => status === "running");
  const trigger = (
    <Button
      tone="plain"
      className="mr-auto font-mono font-semibold [font-variant-ligatures:none]"
      title={messages.menu}
    >
      {props.name} <ChevronDown size="1em" aria-hidden />
    </Button>
  );
  return (
    <Row as="header" className={PADDING}>
      <MenuButton trigger={trigger}>
        <FileItems {...props} />
      </MenuButton>
      <Row className="max-sm:order-1 max-sm:w-full max-sm:in-data-[collapsed=true]:hidden">
        <Button
          tone={showsTests ? "normal" : "primary"}
          title={messages.runKeys}
          disabled={!hasCluster}
          aria-disabled={starting}
          onClick={runCode}
        >
          {messages.run}
        </Button>
        <Button tone={showsTests ? "primary" : "normal"} aria-disabled={starting} onClick={testCode}>
          {messages.test}
        </Button>
      </Row>
      <Button className="min-[1000px]:hidden" onClick={() => collapsePane(!collapsed)}>
        {collapsed ? messages.showCode : messages.hideCode}
      </Button>
      <Button tone="plain" label={messages.close} onClick={() => closeLayer("controller")}>
        <X size="1.1em" />
      </Button>
    </Row>
  );
}
