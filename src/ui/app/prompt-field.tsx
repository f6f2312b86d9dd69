/** A single-value prompt below the top bar. The cluster keeps running. */
import { useEffect, useRef } from "react";
import type { FormEvent, ReactNode } from "react";
import { Button } from "../components/button";
import { text } from "../../i18n/text";
import { closeLayer } from "../store/navigation";
import type { LayerOf } from "../store/navigation/layers";

const cancel = (): void => closeLayer("prompt");

export function PromptField({ title, value, type, choices, submit }: LayerOf<"prompt">): ReactNode {
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => field.current?.select(), []);
  const onSubmit = (event: FormEvent): void => {
    event.preventDefault();
    submit(field.current?.value ?? "");
  };
  return (
    <form
      className="panel fixed left-1/2 top-14 z-50 grid w-[380px] max-w-[94vw] -translate-x-1/2 gap-3 p-4"
      onSubmit={onSubmit}
      onKeyDown={(event) => {
        if (event.key !== "Escape") return;
        event.preventDefault();
        cancel();
      }}
      aria-label={title}
    >
      <label className="grid gap-2 font-semibold">
        {title}
        <input
          ref={field}
          className="field w-full"
          defaultValue={value}
          {...(type === "number" ? { type, min: 0, required: true } : { type })}
        />
      </label>
      {choices && choices.length > 0 && (
        <ul className="m-0 grid list-none gap-0.5 p-0">
          {choices.map((choice) => (
            <li key={choice.value}>
              <button
                type="button"
                className="menu-item w-full text-left"
                onClick={() => submit(choice.value)}
              >
                <span className="mono">{choice.value}</span>
                <span className="text-[12px] text-mut">{choice.note}</span>
              </button>
            </li>
          ))}
        </ul>
      )}
      <div className="flex justify-end gap-2">
        <Button onClick={cancel}>{text.ask.cancel}</Button>
        <Button tone="primary" type="submit">
          {text.ask.ok}
        </Button>
      </div>
    </form>
  );
}
