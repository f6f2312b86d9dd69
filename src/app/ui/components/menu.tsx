/** Radix menus with the app's styles. */
import { DropdownMenu } from "radix-ui";
import { useRef, useState } from "react";
import type { ComponentProps, KeyboardEvent, ReactNode } from "react";
import { text } from "../../i18n/text";

interface MenuButtonProps {
  readonly trigger: ReactNode;
  readonly children: ReactNode;
  readonly side?: "top" | "bottom";
  readonly align?: "start" | "center" | "end";
  /** Handles an item's shortcut. Returning true closes the menu. */
  readonly onKey?: (event: KeyboardEvent) => boolean;
}

/** A button that opens a menu. */
export function MenuButton(props: MenuButtonProps): ReactNode {
  const { trigger, children, side = "bottom", align = "start", onKey } = props;
  const [isOpen, setOpen] = useState(false);
  // After a mouse selection the button is not refocused, so that Space toggles playback again.
  const byMouse = useRef(false);
  const button = useRef<HTMLButtonElement>(null);
  return (
    <DropdownMenu.Root modal={false} open={isOpen} onOpenChange={setOpen}>
      <DropdownMenu.Trigger ref={button} asChild>
        {trigger}
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content
          className="menu"
          side={side}
          align={align}
          sideOffset={6}
          collisionPadding={8}
          onPointerDownCapture={() => {
            byMouse.current = true;
          }}
          onKeyDownCapture={() => {
            byMouse.current = false;
          }}
          onClickCapture={() => {
            // A panel that the item opens returns focus to the element that had it before.
            if (!byMouse.current) button.current?.focus();
          }}
          onKeyDown={(event) => {
            if (onKey?.(event) !== true) return;
            event.preventDefault();
            setOpen(false);
          }}
          onCloseAutoFocus={(event) => {
            if (byMouse.current || document.activeElement !== document.body) event.preventDefault();
            byMouse.current = false;
          }}
        >
          {children}
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  );
}

interface MenuItemProps extends ComponentProps<typeof DropdownMenu.Item> {
  readonly shortcut?: string;
  readonly hint?: string | undefined;
}

export function MenuItem({ children, shortcut, hint, ...rest }: MenuItemProps): ReactNode {
  return (
    <DropdownMenu.Item className="menu-item" {...rest}>
      {children}
      <kbd>{shortcut}</kbd>
      {hint !== undefined && <small className="none">{hint}</small>}
    </DropdownMenu.Item>
  );
}

interface SubmenuProps extends ComponentProps<typeof DropdownMenu.SubTrigger> {
  readonly label: string;
  /** A second line below the label. */
  readonly note?: ReactNode;
}

export function Submenu({ label, note, children, ...rest }: SubmenuProps): ReactNode {
  return (
    <DropdownMenu.Sub>
      <DropdownMenu.SubTrigger className="menu-item" {...rest}>
        {label}
        <span aria-hidden>›</span>
        {note}
      </DropdownMenu.SubTrigger>
      <DropdownMenu.Portal>
        <DropdownMenu.SubContent className="menu" sideOffset={6} collisionPadding={8}>
          {children}
        </DropdownMenu.SubContent>
      </DropdownMenu.Portal>
    </DropdownMenu.Sub>
  );
}

/** Placeholder for items that are still loading. */
export const MenuLoading = (): ReactNode => <MenuItem disabled>{text.loading}</MenuItem>;

interface ChoiceProps<T extends string> {
  readonly value: T;
  readonly options: readonly { readonly value: T; readonly label: string; readonly hint?: string }[];
  readonly onChoose: (value: T) => void;
}

/** A radio group of menu items. */
export function Choice<T extends string>({ value, options, onChoose }: ChoiceProps<T>): ReactNode {
  return (
    <DropdownMenu.RadioGroup value={value} onValueChange={(next) => onChoose(next as T)}>
      {options.map(({ value: own, label, hint }) => (
        <DropdownMenu.RadioItem key={own} value={own} className="menu-item">
          {label}
          <DropdownMenu.ItemIndicator className="text-gold">●</DropdownMenu.ItemIndicator>
          {hint !== undefined && <small className="none">{hint}</small>}
        </DropdownMenu.RadioItem>
      ))}
    </DropdownMenu.RadioGroup>
  );
}
