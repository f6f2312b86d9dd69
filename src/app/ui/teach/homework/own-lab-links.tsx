/** The link of each lab that the teacher has dropped. It contains the lab, as the link of a lesson file does. */
import { useEffect, useState, type ReactNode } from "react";
import { homeworkLabMessages } from "../../../i18n/homework-labs";
import { attempt } from "../../core/actions/requests";
import type { LoadedLab } from "../../core/labs/lab-source";
import { lessonLink } from "../../learn/lessons/links";
import { useHomework } from "./homework-store";
import { StudentLink } from "./student-link";

function OwnLabLink({ lab, file }: LoadedLab): ReactNode {
  const words = homeworkLabMessages();
  const [link, setLink] = useState<string | null>();
  useEffect(() => {
    if (file)
      attempt(
        lab.title,
        lessonLink(file.name, file.source).then((made) => setLink(made ?? null)),
      );
  }, [lab, file]);
  if (link === null) return <p role="status">{words.tooLong(lab.title)}</p>;
  return link && <StudentLink label={words.ownLink(lab.title)} ending={new URL(link).hash} />;
}

export function OwnLabLinks(): ReactNode {
  const chosenLabs = useHomework((state) => state.chosenLabs);
  return [...new Set(chosenLabs.values())].map((copy) => <OwnLabLink {...copy} key={copy.key} />);
}
