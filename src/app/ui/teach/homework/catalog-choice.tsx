/** Lets the teacher choose the copy of their own catalog that results are verified against. */
import { useMemo, useState, type ReactNode } from "react";
import { homeworkIncidentMessages } from "../../../i18n/homework-incidents";
import { homeworkLabMessages } from "../../../i18n/homework-labs";
import { Button } from "../../core/components/button";
import { Field, Input } from "../../core/components/field";
import { ownCatalogs, readOwnCatalog, type LoadedCatalog } from "../../core/incidents/catalog-source";
import { parseLessonLink } from "../../learn/lessons/links";
import { chooseCatalog, removeCatalog, useHomework } from "./homework-store";

function CatalogLinkField({ id }: { readonly id: string }): ReactNode {
  const [isBad, setBad] = useState(false);
  const read = async (link: string): Promise<void> => {
    const parsed = await parseLessonLink(link.slice(link.indexOf("#") + 1)).catch(() => undefined);
    const linked = parsed?.lesson && readOwnCatalog(parsed.lesson);
    if (linked && "key" in linked && linked.key === id) chooseCatalog(linked);
    else setBad(link !== "");
  };
  const error = isBad ? homeworkIncidentMessages().badLink : undefined;
  return (
    <Field label={homeworkLabMessages().pasteLink} layout="stacked" error={error}>
      <Input onChange={({ target }) => void read(target.value.trim())} />
    </Field>
  );
}

const ROW = "flex flex-wrap items-center gap-2";

export function CatalogChoice({ id }: { readonly id: string }): ReactNode {
  const words = homeworkLabMessages();
  const chosen = useHomework(({ chosenCatalogs }) => chosenCatalogs.get(id));
  const dropped = useHomework(({ droppedCatalogs }) => droppedCatalogs);
  const stored = ownCatalogs.useStored();
  // It may have come from a student's link, so it is only offered.
  const kept = useMemo(() => (stored ? ownCatalogs.all().filter(({ key }) => key === id) : []), [id, stored]);
  const offer = (loaded: LoadedCatalog, i: number): ReactNode => {
    const name = loaded.file?.name ?? "";
    return (
      <p key={i} className={ROW}>
        <Button aria-description={name} onClick={() => chooseCatalog(loaded)}>
          {words.useFile}
        </Button>
        {(kept.includes(loaded) ? words.keptFile : words.droppedFile)(name, loaded.catalog.title)}
      </p>
    );
  };
  if (chosen)
    return (
      <p className={`${ROW} text-mut wrap-anywhere`}>
        {words.testedWith(chosen.file?.name ?? "")}
        <Button onClick={() => removeCatalog(id)}>{words.changeFile}</Button>
      </p>
    );
  return (
    <section className="grid gap-2 rounded-md border border-line px-3 py-2 wrap-anywhere">
      <p role="status">{homeworkIncidentMessages().needsFile}</p>
      <CatalogLinkField id={id} />
      {[...kept, ...dropped.filter(({ key }) => key === id)].map(offer)}
    </section>
  );
}
