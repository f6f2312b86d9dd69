/** Radix tabs with the app's styles. The arrow keys, Home and End select a tab. */
import { Tabs as Radix } from "radix-ui";
import type { ComponentProps, ReactNode } from "react";
import { styled } from "./styled";

interface TabsProps<T extends string> extends Omit<ComponentProps<typeof Radix.Root>, "onValueChange"> {
  readonly value: T;
  readonly onValueChange: (value: T) => void;
}

export function Tabs<T extends string>({ onValueChange, ...rest }: TabsProps<T>): ReactNode {
  // Radix reports only the values of the tabs.
  return <Radix.Root {...rest} onValueChange={(value) => onValueChange(value as T)} />;
}

/** A row of tabs above a line. It scrolls if they do not fit. */
export const TabList = styled(
  Radix.List,
  "flex gap-0.5 overflow-x-auto border-b border-line px-2.5 [scrollbar-width:none]",
);

/** A row of tabs within a header that has its own line. */
export const InlineTabList = styled(Radix.List, "flex gap-1");

export const Tab = styled(
  Radix.Trigger,
  "min-h-7.5 flex-none border-b-2 border-transparent px-[5px] text-xs text-mut -outline-offset-2",
  "aria-selected:border-gold aria-selected:font-semibold aria-selected:text-ink",
  "forced-colors:aria-selected:[outline:3px_solid_Highlight] forced-colors:aria-selected:-outline-offset-3",
);

/** A tab that chooses the content of a large area. It looks like the switch between the views. */
export const PillTab = styled(
  Radix.Trigger,
  "min-h-[2em] rounded-em-md px-[0.7em] text-smaller/tight font-semibold text-mut hover:bg-card2",
  "aria-selected:bg-ink aria-selected:text-bg2 phone:flex-auto phone:px-[0.4em] pointer-coarse:min-h-9",
  "forced-colors:aria-selected:[outline:3px_solid_Highlight] forced-colors:aria-selected:-outline-offset-3",
);

export const TabPanel = Radix.Content;
