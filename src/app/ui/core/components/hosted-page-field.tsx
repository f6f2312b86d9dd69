/** The field for the address of a hosted copy. */
import { useState, type ReactNode } from "react";
import { embedMessages } from "../../../i18n/embed";
import { Field, Input } from "./field";

/** The address of a page without query and fragment; undefined unless the text is an HTTP or HTTPS address. */
export function pageAddressOf(text: string): string | undefined {
  if (!URL.canParse(text)) return undefined;
  const { protocol, origin, pathname } = new URL(text);
  if (protocol !== "https:" && protocol !== "http:") return undefined;
  // The page's files have relative addresses, so a folder needs its slash.
  return origin + pathname + (/(?:\/|\.html)$/.test(pathname) ? "" : "/");
}

interface Props {
  readonly initial?: string | undefined;
  /** Receives undefined for text that is not an address. */
  readonly onEnter: (address: string | undefined) => void;
  /** Fits into a bar, and reports only after Enter, not after each key. */
  readonly isInline?: boolean;
}

export function HostedPageField({ initial = "", onEnter, isInline = false }: Props): ReactNode {
  const words = embedMessages();
  const [typed, setTyped] = useState(initial);
  const address = pageAddressOf(typed.trim());
  const error = typed.trim() !== "" && !address ? words.wrongHost : undefined;
  return (
    <Field label={words.host} layout={isInline ? "inline" : "compact"} error={error}>
      <Input
        type="url"
        size={32}
        value={typed}
        placeholder="https://example.org/kubarium/"
        onChange={({ target: { value } }) => {
          setTyped(value);
          if (!isInline) onEnter(pageAddressOf(value.trim()));
        }}
        onKeyDown={({ key }) => key === "Enter" && onEnter(address)}
        data-hosted-page
      />
    </Field>
  );
}
