/** The link of each lab that the teacher has dropped. It contains the lab, and its solutions only on request. */
import { useEffect, useMemo, useState, type ReactNode } from "react";
import { homeworkLabMessages } from "../../../i18n/homework-labs";
import { withoutSolutions } from "../../../lessons/format/read-lab";
import { attempt } from "../../core/actions/requests";
import { Checkbox, Field } from "../../core/components/field";
import type { LoadedLab } from "../../core/labs/lab-source";
import { lessonLink } from "../../learn/lessons/links";
import { useHomework } from "./homework-store";
import { StudentLink } from "./student-link";

function OwnLabLink({ lab, file }: LoadedLab): ReactNode {
  const words = homeworkLabMessages();
  const [hasSolutions, setHasSolutions] = useState(false);
  const source = useMemo(
    () => file && (hasSolutions ? file.source : withoutSolutions(file.source)),
    [file, hasSolutions],
  );
  const [made, setMade] = useState<{ readonly source: string; readonly link: string | undefined }>();
  useEffect(() => {
    let isCurrent = true;
    if (file && source)
      attempt(
        lab.title,
        lessonLink(file.name, source).then((link) => isCurrent && setMade({ source, link })),
      );
    return () => void (isCurrent = false);
  }, [lab, file, source]);
  // The link of an earlier choice must not be copied.
  const isMade = made !== undefined && made.source === source;
  return (
    <>
      {lab.tasks.some(({ solution }) => solution.length > 0) && (
        <div>
          <Field layout="checkbox" label={words.includeSolutions(lab.title)}>
            <Checkbox checked={hasSolutions} onChange={({ target }) => setHasSolutions(target.checked)} />
          </Field>
          <p className="text-mut">{hasSolutions ? words.withSolutions : words.withoutSolutions}</p>
        </div>
      )}
      {isMade &&
        (made.link === undefined ? (
          <p role="status">{words.tooLong(lab.title)}</p>
        ) : (
          <StudentLink label={words.ownLink(lab.title)} ending={new URL(made.link).hash} />
        ))}
    </>
  );
}

export function OwnLabLinks(): ReactNode {
  const chosenLabs = useHomework((state) => state.chosenLabs);
  return [...chosenLabs.values()].map((loaded) => <OwnLabLink {...loaded} key={loaded.key} />);
}
