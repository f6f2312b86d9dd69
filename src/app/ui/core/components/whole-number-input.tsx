/** A form's field for a whole number. A browser's own number field may drop a decimal comma, so that 2,5 becomes 25. */
import { useEffect, useImperativeHandle, useRef, type ComponentProps, type ReactNode } from "react";
import { wholeNumberIn } from "../../../../shared/text/whole-number";
import { text } from "../../../i18n/text";
import { Input } from "./field";

type Props = Omit<ComponentProps<"input">, "max" | "type"> & { readonly max?: number };

function validate(input: HTMLInputElement, max: number | undefined): void {
  const number = wholeNumberIn(input.value);
  input.setCustomValidity(
    number !== undefined && number <= (max ?? number) ? "" : text.prompts.wholeNumber(max),
  );
}

export function WholeNumberInput({ max, ref, ...rest }: Props): ReactNode {
  const input = useRef<HTMLInputElement>(null);
  useImperativeHandle<HTMLInputElement | null, HTMLInputElement | null>(ref, () => input.current);
  useEffect(() => {
    if (input.current) validate(input.current, max);
  });
  return (
    <Input
      {...rest}
      ref={input}
      inputMode="numeric"
      onInput={({ currentTarget }) => validate(currentTarget, max)}
    />
  );
}
