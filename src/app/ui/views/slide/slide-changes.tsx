/** Marks a slide that the teacher has changed, and lists the changes. */
import { Pencil } from "lucide-react";
import type { ReactNode } from "react";
import { slideMessages } from "../../../i18n/slide";
import { useSlide } from "../../core/session/slide";

export function SlideChanges(): ReactNode {
  const changes = useSlide(({ slide }) => slide?.changes);
  if (!changes) return null;
  const list = changes.join(", ");
  return (
    <p
      className="my-0.5 flex min-w-0 items-center gap-2 rounded-md bg-acting px-[0.6em] py-[0.15em] text-larger/[1.15]"
      title={list}
      data-slide-changes
    >
      <Pencil size="1.1em" className="flex-none text-gold" aria-hidden />
      <span className="line-clamp-2 wrap-anywhere">
        <b className="mr-[0.25em] text-gold">{slideMessages().changedSlide}</b>{" "}
        <span className="font-mono font-semibold" translate="no">
          {list}
        </span>
      </span>
    </p>
  );
}
