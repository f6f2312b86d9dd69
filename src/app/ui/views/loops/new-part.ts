/** Marks the parts that a slide introduces. */
import { createContext, use } from "react";
import type { Component } from "../../../../shared/contracts/components";
import { loopsMessages } from "../../../i18n/loops";

export const NewPartsContext = createContext<readonly Component[] | undefined>(undefined);

/** The attributes of a part's card, if the part is new. */
export function useNewPart(part: Component): Readonly<Record<string, string>> | undefined {
  const isNew = use(NewPartsContext)?.includes(part);
  const marks = { "data-new-part": part, "data-change": "new", "data-lit": "" };
  return isNew ? { ...marks, "aria-description": loopsMessages().newPart } : undefined;
}
