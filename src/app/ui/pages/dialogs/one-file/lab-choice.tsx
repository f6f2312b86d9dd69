/** Chooses one of the teacher's own labs: one that this browser knows, or a file. */
import { useRef, useState, type ReactNode } from "react";
import { problemText } from "../../../../i18n/format-problems";
import { moveMessages } from "../../../../i18n/moves";
import { persistenceMessages } from "../../../../i18n/persistence";
import { isLabFile } from "../../../../lessons/format/read-lab";
import { Button } from "../../../core/components/button";
import { Checkbox, Field, Select } from "../../../core/components/field";
import { ownLabs, readOwnLab, type LoadedLab } from "../../../core/labs/lab-source";
import { getLayer } from "../../../core/navigation/navigation";
import { readTextFile } from "../../../core/persistence/files";
import { SaveButton } from "./save-button";

async function readPicked(file: File): Promise<LoadedLab> {
  const { name, content } = await readTextFile(file);
  if (!isLabFile(content)) throw new Error(persistenceMessages().oneFile.notALab);
  const read = readOwnLab({ name, source: content });
  if ("lab" in read) return read;
  const [first] = read.problems;
  throw new Error(first && moveMessages().atLine(first.line, problemText(first)));
}

function SaveLab({ loaded: { key, lab, file } }: { readonly loaded: LoadedLab }): ReactNode {
  const words = persistenceMessages().oneFile;
  const [includeSolutions, setIncludeSolutions] = useState(false);
  if (!file) return null;
  const files = { [file.name || "lab.md"]: file.source };
  return (
    <>
      {lab.tasks.some(({ solution }) => solution.length > 0) && (
        <Field layout="checkbox" label={words.includeSolutions} hint={words.readable}>
          <Checkbox
            checked={includeSolutions}
            onChange={({ target }) => setIncludeSolutions(target.checked)}
          />
        </Field>
      )}
      <SaveButton
        title={lab.title}
        getContent={() => ({ address: `?lab=${key}`, files, includeSolutions })}
      />
    </>
  );
}

export function OwnLabChoice(): ReactNode {
  const words = persistenceMessages().oneFile;
  const [labs, setLabs] = useState(ownLabs);
  const [chosenKey, setChosenKey] = useState(getLayer("lab")?.key);
  const [problem, setProblem] = useState("");
  const picker = useRef<HTMLInputElement>(null);
  const chosen = labs.find(({ key }) => key === chosenKey) ?? labs[0];
  const add = async (file: File): Promise<void> => {
    try {
      const added = await readPicked(file);
      setLabs((before) => [added, ...before.filter(({ key }) => key !== added.key)]);
      setChosenKey(added.key);
      setProblem("");
    } catch (error) {
      setProblem(`${file.name}: ${error instanceof Error ? error.message : String(error)}`);
    }
  };
  return (
    <>
      <div className="flex flex-wrap items-end gap-2">
        {chosen && (
          <Field label={words.lab} layout="stacked" className="flex-1 basis-48">
            <Select
              className="w-full min-w-0 font-sans"
              value={chosen.key}
              onChange={({ target }) => setChosenKey(target.value)}
            >
              {labs.map(({ key, lab }) => (
                <option key={key} value={key}>
                  {lab.title}
                </option>
              ))}
            </Select>
          </Field>
        )}
        <Button onClick={() => picker.current?.click()}>{words.pickLab}</Button>
        <input
          ref={picker}
          type="file"
          hidden
          onChange={({ target }) => {
            const [file] = target.files ?? [];
            if (file) void add(file);
            // Allows picking the corrected file again.
            target.value = "";
          }}
        />
      </div>
      {problem !== "" && (
        <p role="alert" className="text-bad wrap-anywhere">
          {problem}
        </p>
      )}
      {chosen && <SaveLab key={chosen.key} loaded={chosen} />}
    </>
  );
}
