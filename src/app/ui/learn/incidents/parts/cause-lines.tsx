/** An object's YAML, in which a student chooses the wrong line, or the place of a missing field. */
import { memo, useId, useMemo, type KeyboardEvent, type ReactNode } from "react";
import { isReleaseId, type IncidentObject } from "../../../../../shared/contracts/incidents";
import type { KindSchema } from "../../../../../shared/contracts/manifest-help";
import { incidentMessages } from "../../../../i18n/incidents";
import { withCodeSpans } from "../../../core/components/code-spans";
import { objectLabel, partsOfId, type DraftProps } from "./cause-choices";
import { absentFields, absentValues } from "./cause-fields";
import { NameField } from "./cause-name-field";
import { manifestLines, type ManifestLine } from "./manifest-lines";

interface LineProps extends Pick<DraftProps, "onChange"> {
  readonly line: ManifestLine;
  readonly group: string;
  readonly isChosen: boolean;
}

/** A radio button, so that the arrow keys move through the lines, and a screen reader reads each. */
const Line = memo(function Line({ line, group, isChosen, onChange }: LineProps): ReactNode {
  const text = line.text.trimStart();
  // A wrapped line continues further right, so that it does not look like another field.
  const style = { paddingLeft: `${line.text.length - text.length + 3}ch`, textIndent: "-2ch" };
  return (
    <label className="cause-choice pointer-coarse:py-1" style={style} data-field={line.path}>
      <input type="radio" name={group} checked={isChosen} onChange={() => onChange({ line })} />
      {text}
    </label>
  );
});

const focus = (element: HTMLElement | null): void => element?.focus();

interface Props extends DraftProps {
  readonly objects: readonly IncidentObject[];
  readonly kinds: readonly KindSchema[];
}

export function ObjectLines({ objects, kinds, draft, onChange }: Props): ReactNode {
  const words = incidentMessages().cause;
  const group = useId();
  const { subject } = draft;
  const lines = useMemo(
    () => manifestLines(objects.find(({ id }) => id === subject)?.manifest),
    [objects, subject],
  );
  const parent = draft.line?.parent ?? "";
  const schema = kinds.find(({ kind }) => kind === partsOfId(subject).kind);
  const isRelease = isReleaseId(subject);
  /** A letter leads to the next line that begins with it. */
  const jump = ({ key, ctrlKey, metaKey, currentTarget }: KeyboardEvent): void => {
    if (!/^[a-z]$/.test(key) || ctrlKey || metaKey) return;
    const found = lines.flatMap(({ text }, index) =>
      /\w/.exec(text)?.[0].toLowerCase() === key ? index : [],
    );
    const at = lines.findIndex((line) => line === draft.line);
    const next = found.find((index) => index > at) ?? found[0];
    if (next === undefined) return;
    onChange({ line: lines[next] });
    currentTarget.querySelectorAll("input")[next]?.focus();
  };
  return (
    <>
      {isRelease && <small>{withCodeSpans(words.aboutRelease)}</small>}
      <div
        role="radiogroup"
        tabIndex={-1}
        aria-label={words.lines(objectLabel(subject))}
        translate="no"
        className="cause-details mono py-2 text-smaller leading-5 whitespace-pre-wrap"
        onKeyDown={jump}
      >
        {lines.map((line, index) => (
          <Line key={index} line={line} group={group} isChosen={draft.line === line} onChange={onChange} />
        ))}
      </div>
      {draft.lacksField && (
        <>
          <NameField
            ref={focus}
            label={<span className="wrap-anywhere">{words.fieldName(parent)}</span>}
            list={`${group}fields`}
            draft={draft}
            onChange={onChange}
          />
          <datalist id={`${group}fields`}>
            {(isRelease ? absentValues(lines, parent) : absentFields(schema, lines, parent)).map((name) => (
              <option key={name}>{name}</option>
            ))}
          </datalist>
        </>
      )}
    </>
  );
}
