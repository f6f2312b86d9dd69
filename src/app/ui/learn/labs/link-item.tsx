import type { ReactNode } from "react";
import { homeworkLabMessages } from "../../../i18n/homework-labs";
import { text } from "../../../i18n/text";
import { withoutSolutions } from "../../../lessons/format/read-lab";
import { prompt } from "../../core/actions/prompt";
import { attempt } from "../../core/actions/requests";
import { copyText } from "../../core/components/copy-text";
import { MenuItem } from "../../core/components/menu";
import type { LabFile } from "../../core/labs/lab-source";
import { isLocalUrl } from "../../core/navigation/address";
import { toast } from "../../core/settings/ui-store";
import { lessonLink } from "../lessons/links";
import { lessonMessages } from "../lessons/messages";
import { labMessages } from "../../../i18n/labs";

async function copyLink({ name, source }: LabFile): Promise<void> {
  const words = labMessages();
  const link = await lessonLink(name, withoutSolutions(source));
  if (link === undefined) return void toast("bad", words.shareLink, words.linkTooLong);
  const notes = [homeworkLabMessages().withoutSolutions, isLocalUrl(link) ? text.keep.onlyHere : ""];
  await copyText(link).then(
    () => toast("info", words.copied, notes.join(" ").trim()),
    () => prompt({ title: lessonMessages().clipboardDenied, value: link, type: "text" }),
  );
}

/** The link holds a teacher's lab without its solutions, and none of the files. */
export const LinkItem = ({ file }: { readonly file: LabFile }): ReactNode => (
  <MenuItem data-action="copy-lab-link" onSelect={() => attempt(labMessages().shareLink, copyLink(file))}>
    {labMessages().shareLink}
  </MenuItem>
);
