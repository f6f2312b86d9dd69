/** Lists the objects that the newest apply could not create or change, each with its reason. */
import { ChevronDown, CircleX } from "lucide-react";
import type { ReactNode } from "react";
import type { ApplyView, RejectedObject } from "../../../../shared/contracts/apply";
import { rejectedMessages, rejectedName, rejectedReason } from "../../../i18n/rejected";
import { text } from "../../../i18n/text";
import { MenuItem, MenuTitle } from "../../core/components/menu";
import { MenuButton } from "../../core/components/menu-button";
import { OMIT_FROM_PICTURES } from "../../core/components/picture-role";
import { dismissRejected } from "./use-rejected";

function Item({ object }: { readonly object: RejectedObject }): ReactNode {
  return (
    // An item has no action. It takes the focus, so that a keyboard can scroll to it and a screen reader reads it.
    <MenuItem data-rejected={object.kind} onSelect={(event) => event.preventDefault()}>
      <span className="cursor-default py-0.5 wrap-anywhere whitespace-normal select-text">
        <b className="block font-semibold" translate="no">
          {rejectedName(object)}
        </b>{" "}
        <span className="block">{rejectedReason(object)}</span>{" "}
        {"message" in object && (
          <span className="block text-smaller text-mut" lang="en" translate="no">
            {object.message}
          </span>
        )}
      </span>
    </MenuItem>
  );
}

export function RejectedMenu({ apply }: { readonly apply: ApplyView }): ReactNode {
  const { rejected, rejectedCount } = apply;
  const words = rejectedMessages();
  const trigger = (
    <button
      type="button"
      className="health-fact shrink-0 gap-[0.3em]! whitespace-nowrap!"
      data-tone="bad"
      data-menu="rejected"
    >
      <CircleX size="1em" aria-hidden />
      {text.health.rejected(rejectedCount)}
      <ChevronDown size="0.9em" {...OMIT_FROM_PICTURES} aria-hidden />
    </button>
  );
  const dismiss = (): void => {
    // The button disappears, so a keyboard continues from the status.
    document.querySelector<HTMLElement>("[data-menu=problems]")?.focus();
    dismissRejected(apply);
  };
  return (
    <MenuButton trigger={trigger} align="center">
      <MenuTitle>{words.title}</MenuTitle>
      {rejected.map((object, index) => (
        <Item key={index} object={object} />
      ))}
      {rejectedCount > rejected.length && (
        <MenuItem disabled>{text.health.omitted(rejectedCount - rejected.length)}</MenuItem>
      )}
      <MenuItem data-action="dismiss-rejected" onSelect={dismiss}>
        {words.dismiss}
      </MenuItem>
    </MenuButton>
  );
}
