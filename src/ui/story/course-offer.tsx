/** Button that starts the first lesson of the first course. */
import type { ReactNode } from "react";
import { Button } from "../components/button";
import { text } from "../../i18n/text";
import { FIRST_LESSON, setAddress } from "../store/address";
import { embedded, openPanel, useUi } from "../store/ui-store";

/** The lesson panel reads the URL when it opens. */
function startCourse(): void {
  const address = new URL(location.href);
  address.searchParams.set("lesson", FIRST_LESSON);
  setAddress(address);
  openPanel("learning");
}

export function CourseOffer(): ReactNode {
  const isBusy = useUi(({ present, learning }) => present || learning);
  if (isBusy || embedded) return null;
  return (
    <Button className="course-offer" title={text.story.courseHint} onClick={startCourse}>
      {text.story.course}
    </Button>
  );
}
