import { useState, type ReactNode } from "react";
import { learningMessages } from "../../../i18n/learning";
import { text } from "../../../i18n/text";
import { Button } from "../../core/components/button";
import { copyText } from "../../core/components/copy-text";
import { Field, Input } from "../../core/components/field";
import { isLocalUrl } from "../../core/navigation/address";
import { needsHostedPage, thisPage, useHostedAddress } from "../../core/settings/hosted-page";
import { lessonMessages } from "../../learn/lessons/messages";

/** A link to the page that students can reach. `ending` is its query or fragment. */
export function StudentLink({ label, ending }: Readonly<Record<"label" | "ending", string>>): ReactNode {
  const words = learningMessages().homework;
  const hosted = useHostedAddress();
  // The rest of the page's address may contain a session or a key.
  const link = ((needsHostedPage() && hosted) || thisPage()) + ending;
  const [outcome, setOutcome] = useState<readonly [link: string, message: string]>();
  const toClipboard = (): void =>
    void copyText(link).then(
      () => setOutcome([link, words.copied]),
      () => setOutcome([link, lessonMessages().clipboardDenied]),
    );
  return (
    <>
      <div className="flex flex-wrap items-end gap-2">
        <Field label={label} layout="stacked" className="flex-[1_1_16em]">
          <Input readOnly value={link} onFocus={({ target }) => target.select()} data-assignment-link />
        </Field>
        <Button tone="primary" aria-description={label} onClick={toClipboard}>
          {words.clipboard}
        </Button>
      </div>
      <p role="status" className="text-mut">
        {outcome?.[0] === link && outcome[1]} {isLocalUrl(link) && text.keep.onlyHere}
      </p>
    </>
  );
}
