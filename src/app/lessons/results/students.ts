/** Groups result files by student. */
import type { ManifestFile } from "../../../shared/contracts/manifests";
import type { ResultLab } from "./lab-record";
import type { Result, ResultLesson } from "./result-file";
import type { HandedInIncident } from "./result-incident";

/** Its files stay outside the page's memory until they are tested or shown. */
export interface HandedInLab extends Omit<ResultLab, "files"> {
  readonly filesHash: string;
  readonly readFiles: () => Promise<readonly ManifestFile[]>;
}

export type HandedInResult = Result<HandedInLab, HandedInIncident>;

export interface Submission {
  readonly path: string;
  readonly result: HandedInResult;
  /** The result's lessons that count, which are those that this version has. */
  readonly lessons: readonly ResultLesson[];
  /** Only its id tells it from another student's file, so its name has a part of that id. */
  readonly isNamesake?: boolean;
}

/** `NAME_ID_assignsubmission_file`, as a folder or a prefix (Moodle's `mod/assign/classes/downloader.php`). */
const MOODLE_ID = /_(\d+)_assignsubmission_/;
/** `NAME_[LATE_]ID_FILEID_FILENAME` (Canvas' `lib/content_zipper.rb`). */
const CANVAS_ID = /(?:^|\/)(?:[^/_]*_)?(?:LATE_)?(\d+|anon_[^/_]+)_\d+_[^/]+$/;
/** All folders inside the archive or the dropped folder, since the innermost may be the same for every student. */
const SUBFOLDER = /^[^/]*\/(.+)\/[^/]+$/;

/** Files that are certainly one student's. */
interface Sender {
  /** A learning platform's id or a subfolder; "" if the path has neither. */
  readonly submitter: string;
  /** Those of the files' ids that are known. */
  readonly ids: readonly string[];
  readonly files: readonly Submission[];
}

const platformIdOf = ({ path }: Submission): string | undefined =>
  (MOODLE_ID.exec(path) ?? CANVAS_ID.exec(path))?.[1];

const submitterOf = (file: Submission): string => platformIdOf(file) ?? SUBFOLDER.exec(file.path)?.[1] ?? "";

/** A platform's id is one student's, in however many browsers they have worked. */
const senderKeyOf = (file: Submission): string =>
  platformIdOf(file) ?? JSON.stringify([submitterOf(file), file.result.id]);

const senderOf = (files: readonly Submission[]): Sender => ({
  submitter: files.map(submitterOf).find(Boolean) ?? "",
  ids: files.flatMap(({ result }) => result.id ?? []),
  files,
});

const mayBeSame = (a: Sender, b: Sender): boolean =>
  (a.submitter === b.submitter || a.submitter === "" || b.submitter === "") &&
  (a.ids.length === 0 || b.ids.length === 0 || a.ids.some((id) => b.ids.includes(id)));

/** Joins the senders that nothing tells apart. One that could be either of two students stays alone. */
function studentsAmong(namesakes: readonly Submission[]): readonly Sender[] {
  const senders = Array.from(Map.groupBy(namesakes, senderKeyOf).values(), senderOf);
  const certain = senders.filter((sender) => {
    const matches = senders.filter((other) => mayBeSame(sender, other));
    return matches.every((a) => matches.every((b) => mayBeSame(a, b)));
  });
  const students = Map.groupBy(senders, (sender) =>
    certain.includes(sender) ? certain.find((other) => mayBeSame(sender, other)) : sender,
  );
  return Array.from(students.values(), (same) => senderOf(same.flatMap(({ files }) => files)));
}

const SHORT_ID_LENGTH = 4;

/** Adds to the name what tells the student from the others, since the tables find a row by its name. */
function withOwnName(student: Sender, all: readonly Sender[]): readonly Submission[] {
  const { submitter, ids, files } = student;
  const rivals = all.filter((other) => other !== student && other.submitter === submitter);
  const [id = ""] = submitter === "" || rivals.length > 0 ? ids : [];
  const start = id.slice(0, SHORT_ID_LENGTH);
  const shortId = rivals.some((other) => other.ids[0]?.startsWith(start)) ? id : start;
  const label = [submitter, shortId].filter(Boolean).join(", ");
  if (label === "") return files;
  return files.map((file) => ({
    ...file,
    result: { ...file.result, name: `${file.result.name} (${label})` },
    isNamesake: id !== "",
  }));
}

/** Files with one name are one student's, unless their ids or the submitters in their paths differ. */
export function groupByStudent(all: readonly Submission[]): readonly (readonly Submission[])[] {
  return [...Map.groupBy(all, ({ result }) => result.name.toLowerCase()).values()].flatMap((namesakes) => {
    const students = studentsAmong(namesakes);
    return students.length === 1 ? [namesakes] : students.map((student) => withOwnName(student, students));
  });
}
