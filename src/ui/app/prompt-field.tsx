/** A single-value prompt below the top bar. The cluster keeps running. */
import { useEffect, useRef } from "react";
import type { FormEvent, ReactNode } from "react";
import { usePrompt } from "../actions/prompt";
import { Button } from "../components/button";
import { text } from "../../i18n/text";

export function PromptField(): ReactNode {
  const question = usePrompt((state) => state.question);
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (question) field.current?.select();
  }, [question]);
  if (!question) return null;
  const { title, value, type, choices = [], answer } = question;
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    answer(field.current?.value ?? "");
  };
  return (
    <form
      className="panel fixed left-1/2 top-14 z-50 grid w-[380px] max-w-[94vw] -translate-x-1/2 gap-3 p-4"
      onSubmit={submit}
      onKeyDown={(event) => {
        if (event.key !== "Escape") return;
        event.preventDefault();
        answer(null);
      }}
      aria-label={title}
    >
      <label className="grid gap-2 font-semibold">
        {title}
        <input
          key={title}
          ref={field}
          className="field w-full"
          defaultValue={value}
          {...(type === "number" ? { type, min: 0, required: true } : { type })}
        />
      </label>
      {choices.length > 0 && (
        <ul className="m-0 grid list-none gap-0.5 p-0">
          {choices.map((choice) => (
            <li key={choice.value}>
              <button
                type="button"
                className="menu-item w-full text-left"
                onClick={() => answer(choice.value)}
              >
                <span className="mono">{choice.value}</span>
                <span className="text-[12px] text-mut">{choice.note}</span>
              </button>
            </li>
          ))}
        </ul>
      )}
      <div className="flex justify-end gap-2">
        <Button onClick={() => answer(null)}>{text.ask.cancel}</Button>
        <Button tone="primary" type="submit">
          {text.ask.ok}
        </Button>
      </div>
    </form>
  );
}
