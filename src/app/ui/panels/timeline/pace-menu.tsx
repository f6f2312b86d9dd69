/** Menu for the speed of virtual time relative to wall time, and for single steps. */
import { Gauge } from "lucide-react";
import type { ComponentProps, ReactNode } from "react";
import { nextAction, restartAction, setPace, stepAction } from "../../core/actions/global-actions";
import { keyOf as shortcutOf, performMenuShortcut } from "../../core/actions/keys";
import { contextOf, perform } from "../../core/actions/registry";
import { Button } from "../../core/components/button";
import { MenuButton, type MenuParts } from "../../core/components/menu-button";
import { speedText, text } from "../../../i18n/text";
import { useCluster } from "../../core/scene/cluster-store";
import type { Pace } from "../../../worker/protocol/protocol";

const SPEEDS = [0.001, 0.003, 0.01, 0.03, 0.1, 0.3, 1, 3, 10, 30, 100, 300, 1000];

const keyOf = (pace: Pace): string => (pace.mode === "speed" ? String(pace.speed) : pace.mode);

function paceOf(key: string): Pace {
  if (key === "director" || key === "max") return { mode: key };
  return { mode: "speed", speed: Number(key) };
}

const nameOf = (pace: Pace): string => {
  if (pace.mode === "director") return text.transport.director;
  return pace.mode === "max" ? text.transport.maxShort : speedText(pace.speed);
};

const options = (): ComponentProps<MenuParts["Choice"]>["options"] => [
  { value: "director", label: text.transport.director, hint: text.transport.directorHint },
  ...SPEEDS.map((speed) => ({ value: String(speed), label: speedText(speed) })),
  { value: "max", label: text.transport.max },
];

export function PaceMenu(): ReactNode {
  const pace = useCluster((state) => state.clock.pace);
  // The current speed, rounded as the button shows it.
  const now = useCluster(({ clock }) =>
    clock.playing && pace.mode !== "speed" && clock.speed > 0 ? speedText(clock.speed) : "",
  );
  const trigger = (
    <Button label={`${text.transport.pace}: ${nameOf(pace)}`} className="pace-button">
      <Gauge size={16} className="md:hidden" aria-hidden />
      <span className="max-md:hidden">{nameOf(pace)} </span>
      <span translate="no" className="mono w-[6ch] text-right text-smaller text-dim max-lg:hidden">
        {now}
      </span>
    </Button>
  );
  return (
    <MenuButton trigger={trigger} side="top" onKey={performMenuShortcut}>
      {({ Choice, MenuItem }) => (
        <>
          {[nextAction, stepAction, restartAction].map((action) => (
            <MenuItem
              key={action.id}
              data-action={action.id}
              shortcut={shortcutOf(action)}
              onSelect={(event) => {
                // Steps are usually repeated, so the menu stays open.
                if (action !== restartAction) event.preventDefault();
                perform(action);
              }}
            >
              {action.label(contextOf())}
            </MenuItem>
          ))}
          <hr className="menu-line border-0" />
          <Choice value={keyOf(pace)} options={options()} onChoose={(key) => setPace(paceOf(key))} />
        </>
      )}
    </MenuButton>
  );
}
