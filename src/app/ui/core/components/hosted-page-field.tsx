/** The field for the address of a hosted copy. */
import { useState, type ReactNode } from "react";
import { isLocalUrl } from "../../../../shared/text/local-url";
import { embedMessages } from "../../../i18n/embed";
import { Field, Input } from "./field";

/** The address of a page without query and fragment; undefined unless other computers can open it. */
export function pageAddressOf(text: string): string | undefined {
  if (!URL.canParse(text)) return undefined;
  const { href, origin, pathname } = new URL(text);
  if (isLocalUrl(href)) return undefined;
  // The page's files have relative addresses, so a folder needs its slash.
  return origin + pathname + (/(?:\/|\.html?)$/i.test(pathname) ? "" : "/");
}

interface Props {
  readonly label?: string;
  readonly initial?: string | undefined;
  /** Receives undefined for text that is not an address. */
  readonly onEnter: (address: string | undefined) => void;
  /** Fits into a bar, and reports only after Enter, not after each key. */
  readonly isInline?: boolean;
}

export function HostedPageField({ label, initial = "", onEnter, isInline = false }: Props): ReactNode {
  const words = embedMessages();
  const [typed, setTyped] = useState(initial);
  const address = pageAddressOf(typed.trim());
  const error = typed.trim() !== "" && !address ? words.wrongHost : undefined;
  return (
    <Field label={label ?? words.host} layout={isInline ? "inline" : "compact"} error={error}>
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
