import { useState, type ReactNode } from "react";
import { learningMessages } from "../../../i18n/learning";
import { Button } from "../../core/components/button";
import { copyText } from "../../core/components/copy-text";
import { Field, Input } from "../../core/components/field";
import { usePublicPage } from "../../core/settings/hosted-page";
import { lessonMessages } from "../../learn/lessons/messages";

/** A link to the page that students can reach, if there is one. `ending` is its query or fragment. */
export function StudentLink({ label, ending }: Readonly<Record<"label" | "ending", string>>): ReactNode {
  const words = learningMessages().homework;
  const page = usePublicPage();
  const [outcome, setOutcome] = useState<readonly [link: string, message: string]>();
  if (page === undefined) return null;
  const link = page + ending;
  const toClipboard = (): void =>
    void copyText(link).then(
      () => setOutcome([link, words.copied]),
      () => setOutcome([link, lessonMessages().clipboardDenied]),
    );
  return (
    <>
      <div className="flex flex-wrap items-end gap-2">
        <Field label={label} layout="stacked" className="flex-[1_1_16em]">
          <Input readOnly value={link} onFocus={({ target }) => target.select()} />
        </Field>
        <Button aria-description={label} onClick={toClipboard}>
          {words.clipboard}
        </Button>
      </div>
      <p role="status" className="text-mut empty:sr-only">
        {outcome?.[0] === link && outcome[1]}
      </p>
    </>
  );
}
