/** The page's buttons. Mouse clicks do not move focus, so Space still toggles playback. */
import { clsx } from "clsx";
import type { ComponentProps, MouseEvent, ReactNode } from "react";
import { Cross } from "./glyphs";

interface BareButtonProps extends ComponentProps<"button"> {
  /** The accessible name and tooltip of a button without text. */
  readonly label?: string;
}

function BareButton({ label, ...rest }: BareButtonProps): ReactNode {
  return (
    <button
      type="button"
      {...(label === undefined ? {} : { "aria-label": label, title: label })}
      onMouseDown={(event) => event.preventDefault()}
      {...rest}
    />
  );
}

interface ButtonProps extends BareButtonProps {
  readonly tone?: "normal" | "primary" | "filled" | "plain";
  /** A square button for an icon. */
  readonly icon?: boolean;
  /** Reduces an icon button to the minimum target size. */
  readonly small?: boolean;
}

export function Button({ tone = "normal", icon, small, className, ...rest }: ButtonProps): ReactNode {
  const classes = clsx("btn", tone !== "normal" && tone, { icon, small }, className);
  return <BareButton {...rest} className={classes} />;
}

export const CloseButton = (props: ButtonProps & { readonly label: string }): ReactNode => (
  <Button tone="plain" icon {...props}>
    <Cross />
  </Button>
);

/** A native dropdown that looks like the buttons beside it. */
export const SelectButton = (props: ComponentProps<"select">): ReactNode => (
  <select {...props} className="btn" />
);

/** An icon button of the transport bar. */
export function RoundButton({ big, ...rest }: BareButtonProps & { readonly big?: boolean }): ReactNode {
  const look = big
    ? "size-[2.6em] rounded-full bg-ink text-bg2"
    : "size-7.5 rounded-md text-mut hover:bg-card2 hover:text-ink";
  const classes = clsx("grid flex-none place-items-center phone:h-11 phone:min-w-11", look);
  return <BareButton {...rest} className={classes} />;
}

/** The buttons at the end of a dialog. */
export const ButtonRow = ({ children }: { readonly children: ReactNode }): ReactNode => (
  <div className="flex flex-wrap justify-end gap-2">{children}</div>
);

/** For buttons whose action changes after a click: ignores the second click of a double click. */
export const ignoreDoubleClick =
  (work: () => void) =>
  ({ detail }: MouseEvent): void => {
    if (detail < 2) work();
  };
