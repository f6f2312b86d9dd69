/** Copies a link, and shows it for copying by hand if the browser denies access to the clipboard. */
import { useState, type ReactNode } from "react";
import { copyText } from "../../core/components/copy-text";
import { Field, Input } from "../../core/components/field";
import { lessonMessages } from "./messages";

/** @returns a function that resolves to whether it has copied the link, and the field to render if it has not */
export function useClipboardLink(): readonly [(link: string) => Promise<boolean>, ReactNode] {
  const [denied, setDenied] = useState("");
  const copy = async (link: string): Promise<boolean> => {
    const isCopied = await copyText(link).then(
      () => true,
      () => false,
    );
    setDenied(isCopied ? "" : link);
    return isCopied;
  };
  const field = denied !== "" && (
    <Field label={lessonMessages().clipboardDenied} className="w-full">
      <Input readOnly value={denied} ref={focusOnMount} onFocus={({ target }) => target.select()} />
    </Field>
  );
  return [copy, field];
}

const focusOnMount = (input: HTMLInputElement | null): void => input?.focus();
