import type { ReactNode } from "react";
import { Field, Select } from "../components/field";
import { ALL_LESSONS, courseGroups, courseTitle } from "./catalog";
import { lessonMessages } from "./messages";

interface Props {
  readonly course: string;
  readonly onChange: (course: string) => void;
}

export const CourseSelect = ({ course, onChange }: Props): ReactNode => (
  <Field label={lessonMessages().courses} layout="inline" className="self-start">
    <Select className="font-sans" value={course} onChange={(event) => onChange(event.target.value)}>
      <option value={ALL_LESSONS}>{lessonMessages().all}</option>
      {courseGroups().map(({ label, names }) => (
        <optgroup key={label} label={label}>
          {names.map((name) => (
            <option key={name} value={name}>
              {courseTitle(name)}
            </option>
          ))}
        </optgroup>
      ))}
    </Select>
  </Field>
);
