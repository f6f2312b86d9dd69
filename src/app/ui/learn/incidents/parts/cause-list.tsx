/** The search field and the list of the form that names a cause. */
import { clsx } from "clsx";
import { Command } from "cmdk";
import { Search } from "lucide-react";
import { useId, useMemo, useState, type KeyboardEvent, type ReactNode } from "react";
import { incidentMessages } from "../../../../i18n/incidents";
import { SearchInput } from "../../../core/components/field";
import { styled } from "../../../core/components/styled";
import { intoView } from "../../../core/hooks/into-view";
import { isObjectId, MACHINE, MISSING_OBJECT, partsOfId } from "./cause-choices";
import { optionGroups, type OptionSource } from "./cause-options";

function OptionLabel({ id }: { readonly id: string }): ReactNode {
  const words = incidentMessages().cause;
  if (id === MISSING_OBJECT) return words.missingObject;
  if (id === MACHINE) return words.aMachine;
  const [machine, component] = id.split("/");
  const { kind, name } = isObjectId(id) ? partsOfId(id) : { kind: machine, name: component };
  return (
    <span translate="no">
      {kind}{" "}
      <span translate="no" className="mono font-semibold wrap-anywhere text-ink">
        {name}
      </span>
    </span>
  );
}

const Options = styled("div", "cause-options");

/** Without a value, cmdk would select the first entry. */
const NO_SELECTION = "none";

/** Home and End move the caret, and not the selection. */
function keepCaretKeys(event: KeyboardEvent): void {
  if (event.key === "Home" || event.key === "End") event.stopPropagation();
}

interface Props {
  readonly source: OptionSource;
  readonly subject: string;
  readonly isHidden: boolean;
  /** Typing and the arrow keys select an entry. */
  readonly onSelect: (id: string) => void;
  /** Enter and a click also move on to its details. */
  readonly onOpen: (id: string) => void;
}

/**
 * cmdk's `aria-activedescendant` does not follow a selection that it has not made itself. So the entries have their own
 * ids, and the children of `asChild` set it.
 */
export function CauseList({ source, subject, isHidden, onSelect, onOpen }: Props): ReactNode {
  const words = incidentMessages().cause;
  const prefix = useId();
  const [query, setQuery] = useState("");
  const groups = useMemo(() => optionGroups(source, query), [source, query]);
  const ids = groups.flatMap((group) => group.ids);
  const active = ids.includes(subject) ? prefix + subject : undefined;
  const search = (text: string): void => {
    setQuery(text);
    onSelect(text.trim() && (optionGroups(source, text)[0]?.ids[0] ?? ""));
  };
  return (
    <Command
      className="flex min-h-0 flex-col gap-1 outline-none"
      hidden={isHidden}
      label={words.search}
      loop
      disablePointerSelection
      shouldFilter={false}
      vimBindings={false}
      value={subject || NO_SELECTION}
      onValueChange={onSelect}
      onKeyDown={({ key }) => key === "Enter" && !active && onOpen(ids[0] ?? "")}
    >
      <div className="relative">
        <Search
          className="pointer-events-none absolute top-1/2 left-2.5 size-[1em] -translate-y-1/2"
          aria-hidden
        />
        {/* cmdk does not get the query, since it would select an entry for an empty one too. */}
        <Command.Input asChild value="" onValueChange={search}>
          <SearchInput
            className="h-9! pl-8! text-[1em]! pointer-coarse:h-11!"
            type="search"
            label={words.search}
            aria-activedescendant={active}
            data-cause="search"
            autoCapitalize="none"
            value={query}
            onKeyDown={keepCaretKeys}
          />
        </Command.Input>
      </div>
      <div role="status" className="px-2 text-mut empty:absolute">
        {groups.length === 1 && words.noMatch}
      </div>
      <Command.List asChild label={words.options}>
        <Options aria-activedescendant={active}>
          {groups.map(({ title, ids: members }) => {
            const label = typeof title === "string" ? words.groups[title] : words.namespace(title.namespace);
            return (
              <Command.Group key={label} heading={label} className={clsx(title === "other" && "pinned")}>
                {members.map((id) => (
                  <Command.Item key={id} asChild value={id} onSelect={onOpen}>
                    <div
                      ref={id === subject ? intoView : undefined}
                      id={prefix + id}
                      data-cause-option={id}
                      className="cause-choice px-2 py-0.5 text-mut pointer-coarse:py-2"
                    >
                      <OptionLabel id={id} />
                    </div>
                  </Command.Item>
                ))}
              </Command.Group>
            );
          })}
        </Options>
      </Command.List>
    </Command>
  );
}
