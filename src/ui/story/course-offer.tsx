/** Button that starts the first lesson of the first course. */
import type { ReactNode } from "react";
import { Button } from "../components/button";
import { text } from "../../i18n/text";
import { FIRST_LESSON, setAddress } from "../store/address";
import { useController } from "../store/controller";
import { embedded, openPanel, useUi } from "../store/ui-store";

/** The lesson panel reads the URL when it opens. */
export function startCourse(): void {
  const address = new URL(location.href);
  address.searchParams.set("lesson", FIRST_LESSON);
  setAddress(address);
  openPanel("learning");
}

export function useCanOfferCourse(): boolean {
  const isWriting = useController((state) => state.open);
  return useUi(({ present, learning }) => !present && !learning && !embedded) && !isWriting;
}

export function CourseOffer({ tone }: { readonly tone: "normal" | "primary" }): ReactNode {
  if (!useCanOfferCourse()) return null;
  return (
    <Button tone={tone} className="course-offer" title={text.story.courseHint} onClick={startCourse}>
      {text.story.course}
    </Button>
  );
}
