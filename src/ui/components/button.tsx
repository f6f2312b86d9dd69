/** The page's button. Mouse clicks do not move focus, so Space still toggles playback. */
import { clsx } from "clsx";
import type { ComponentProps, MouseEvent, ReactNode } from "react";

interface ButtonProps extends ComponentProps<"button"> {
  readonly tone?: "normal" | "primary" | "plain";
  /** A square icon button, with `label` as its accessible name. */
  readonly icon?: boolean;
  readonly label?: string;
}

export function Button({ tone = "normal", icon, label, className, ...rest }: ButtonProps): ReactNode {
  return (
    <button
      type="button"
      {...(label === undefined ? {} : { "aria-label": label, title: label })}
      onMouseDown={(event) => event.preventDefault()}
      {...rest}
      className={clsx("btn", tone !== "normal" && tone, icon && "icon", className)}
    />
  );
}

/** For buttons whose action changes after a click: ignores the second click of a double click. */
export const ignoreDoubleClick =
  (work: () => void) =>
  ({ detail }: MouseEvent): void => {
    if (detail < 2) work();
  };

/** A round button of the transport bar. */
export function RoundButton({
  label,
  className,
  big,
  ...rest
}: ButtonProps & { readonly big?: boolean }): ReactNode {
  return (
    <button
      type="button"
      {...(label === undefined ? {} : { "aria-label": label, title: label })}
      onMouseDown={(event) => event.preventDefault()}
      {...rest}
      className={clsx("icon-round", big && "big", className)}
    />
  );
}
