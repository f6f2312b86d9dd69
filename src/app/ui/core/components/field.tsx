/** Form controls, and `Field`, which labels one and links it to its hint and error. */
import { clsx } from "clsx";
import { Slot } from "radix-ui";
import { useId, type ComponentProps, type ReactElement, type ReactNode } from "react";
import { styled } from "./styled";

const CONTROL =
  "mono rounded-md border border-line2 bg-bg2 px-2 text-sm font-medium text-ink " +
  "aria-invalid:border-bad projector:border-2";

export const Input = styled("input", CONTROL, "h-7 min-w-0");
export const Select = styled("select", CONTROL, "h-7");
export const TextArea = styled("textarea", CONTROL, "py-1");

export const Checkbox = (props: ComponentProps<"input">): ReactNode => (
  <input type="checkbox" {...props} className="size-4 flex-none accent-gold" />
);

/** A filter for a list. `label` is also its placeholder. */
export function SearchInput(props: ComponentProps<"input"> & { readonly label: string }): ReactNode {
  const { label, className, ...rest } = props;
  const classes = clsx("w-full font-sans", className);
  return <Input type="search" aria-label={label} placeholder={label} {...rest} className={classes} />;
}

const SMALL_LABEL = "text-xs font-semibold text-dim";

/** The small heading of a group of fields or facts. */
export const GroupLabel = styled("h3", SMALL_LABEL);

const LAYOUTS = {
  /** A small label above the control. */
  compact: { row: "grid gap-1", label: SMALL_LABEL },
  /** A label in full size above the control. */
  stacked: { row: "grid gap-1.5", label: "font-semibold" },
  /** The label at the left, the control at the right. */
  inline: { row: "flex flex-wrap items-center justify-between gap-2", label: "" },
  /** The control precedes the label, and the whole row is clickable. */
  checkbox: { row: "flex min-h-7 flex-row-reverse items-center gap-2", label: "flex-1 py-1" },
} as const;

interface FieldProps {
  readonly label: ReactNode;
  readonly layout?: keyof typeof LAYOUTS;
  readonly hint?: ReactNode;
  /** Marks the control as invalid, and is announced when it appears. */
  readonly error?: string | undefined;
  readonly className?: string;
  /** The control, which gets its `id` from the field. */
  readonly children: ReactElement;
}

export function Field({
  label,
  layout = "compact",
  hint,
  error,
  className,
  children,
}: FieldProps): ReactNode {
  const id = useId();
  const describedBy = clsx(Boolean(hint) && `${id}hint`, error && `${id}error`) || undefined;
  return (
    <div className={clsx("grid min-w-0 content-start gap-1", className)}>
      <div className={LAYOUTS[layout].row}>
        <label htmlFor={id} className={LAYOUTS[layout].label}>
          {label}
        </label>
        <Slot.Root id={id} aria-describedby={describedBy} aria-invalid={error ? true : undefined}>
          {children}
        </Slot.Root>
      </div>
      {Boolean(hint) && (
        <p id={`${id}hint`} className="text-xs text-mut">
          {hint}
        </p>
      )}
      {error && (
        <p id={`${id}error`} role="alert" className="text-xs whitespace-pre-line text-bad">
          {error}
        </p>
      )}
    </div>
  );
}
