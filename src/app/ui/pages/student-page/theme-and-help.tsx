/** The theme and help buttons at the end of the student's top bar. */
import { CircleHelp, Moon, Sun } from "lucide-react";
import type { ReactNode } from "react";
import { labelWithKey } from "../../core/actions/keys";
import { Button } from "../../core/components/button";
import { text } from "../../../i18n/text";
import { openLayer } from "../../core/navigation/navigation";
import { setTheme, useUi } from "../../core/settings/ui-store";

export function ThemeAndHelp(): ReactNode {
  const isDark = useUi(({ theme }) => theme === "dark");
  return (
    <>
      <Button
        icon
        label={isDark ? text.top.toLight : text.top.toDark}
        onClick={() => setTheme(isDark ? "light" : "dark")}
      >
        {isDark ? <Sun size={15} /> : <Moon size={15} />}
      </Button>
      <Button icon label={labelWithKey(text.top.help, "help")} onClick={() => openLayer({ name: "help" })}>
        <CircleHelp size={15} />
      </Button>
    </>
  );
}
