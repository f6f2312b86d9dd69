/** Chooses one of the teacher's own labs or catalogs of incidents: one that this browser knows, or a file. */
import { useMemo, useRef, useState, type ReactNode } from "react";
import { problemText } from "../../../../i18n/format-problems";
import { homeworkIncidentMessages } from "../../../../i18n/homework-incidents";
import { moveMessages } from "../../../../i18n/moves";
import { persistenceMessages } from "../../../../i18n/persistence";
import { isCatalogFile } from "../../../../lessons/format/read-catalog";
import { isLabFile } from "../../../../lessons/format/read-lab";
import { Button } from "../../../core/components/button";
import { Checkbox, Field, Select } from "../../../core/components/field";
import { ownCatalogs, readOwnCatalog, type LoadedCatalog } from "../../../core/incidents/catalog-source";
import { ownLabs, readOwnLab, useStoredLabs, type LoadedLab } from "../../../core/labs/lab-source";
import { getLayer } from "../../../core/navigation/navigation";
import { readTextFile } from "../../../core/persistence/files";
import { SaveButton } from "./save-button";

type Loaded = LoadedLab | LoadedCatalog;

/** A lab and a catalog with the same title have the same key. */
const idOf = (loaded: Loaded): string => ("lab" in loaded ? loaded.key : `catalog:${loaded.key}`);

async function readPicked(file: File): Promise<Loaded> {
  const { name, content } = await readTextFile(file);
  const isLab = isLabFile(content);
  if (!isLab && !isCatalogFile(content)) throw new Error(persistenceMessages().oneFile.notALab);
  const read = (isLab ? readOwnLab : readOwnCatalog)({ name, source: content });
  if ("key" in read) return read;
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

/** Without an address, the file opens the catalog's list. */
function SaveCatalog({ loaded: { catalog, file } }: { readonly loaded: LoadedCatalog }): ReactNode {
  if (!file) return null;
  return (
    <>
      <p className="text-mut">{homeworkIncidentMessages().form.readable}</p>
      <SaveButton
        title={catalog.title}
        getContent={() => ({ files: { [file.name || "incidents.md"]: file.source } })}
      />
    </>
  );
}

export function OwnLabChoice(): ReactNode {
  const words = persistenceMessages().oneFile;
  const [storedLabs, storedCatalogs] = [useStoredLabs(), ownCatalogs.useStored()];
  const known = useMemo(
    () => (storedLabs && storedCatalogs ? [...ownLabs(), ...ownCatalogs.all()] : []),
    [storedLabs, storedCatalogs],
  );
  const [picked, setPicked] = useState<readonly Loaded[]>([]);
  const labs = [...picked, ...known.filter((one) => !picked.some((other) => idOf(other) === idOf(one)))];
  const [chosenKey, setChosenKey] = useState(
    getLayer("lab")?.key ?? `catalog:${getLayer("incident")?.catalog}`,
  );
  const [problem, setProblem] = useState("");
  const picker = useRef<HTMLInputElement>(null);
  const chosen = labs.find((one) => idOf(one) === chosenKey) ?? labs[0];
  const add = async (file: File): Promise<void> => {
    try {
      const added = await readPicked(file);
      setPicked((before) => [added, ...before.filter((one) => idOf(one) !== idOf(added))]);
      setChosenKey(idOf(added));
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
              value={idOf(chosen)}
              onChange={({ target }) => setChosenKey(target.value)}
            >
              {labs.map((one) => (
                <option key={idOf(one)} value={idOf(one)}>
                  {("lab" in one ? one.lab : one.catalog).title}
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
      {chosen &&
        ("lab" in chosen ? <SaveLab key={chosen.key} loaded={chosen} /> : <SaveCatalog loaded={chosen} />)}
    </>
  );
}
