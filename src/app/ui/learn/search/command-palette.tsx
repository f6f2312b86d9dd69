/** Command palette (Ctrl/Cmd+K): lists the results of the search, and opens or performs them. */
import { clsx } from "clsx";
import { Command } from "cmdk";
import { useEffect, useMemo, useRef, useState, type ReactNode } from "react";
import { once } from "../../../../shared/data/memoize";
import { searchMessages } from "../../../i18n/search";
import { text } from "../../../i18n/text";
import { requestConfirmation } from "../../core/actions/confirmation";
import { keyOf } from "../../core/actions/keys";
import { contextOf, isEnabled, perform } from "../../core/actions/registry";
import { FLOATING_CARD } from "../../core/components/card";
import { DIALOG_OVERLAY } from "../../core/components/dialog";
import { openGlossaryTerm } from "../help/help-store";
import { usePresentScale } from "../help/present-scale";
import { closeLayer, inspect, setLayerOpen } from "../../core/navigation/navigation";
import { CommandIndex, initialCommands } from "./command-index";
import { canOpen, openLessonResult, ResultText } from "./content-results";
import { search, unmatchedNotice, type SearchResult } from "./search";
import { useContentIndex } from "./use-content-index";
import "../../core/components/menu.css";

function choose(result: SearchResult, isByKey: boolean): void {
  closeLayer("palette");
  if (result.kind === "lesson" || result.kind === "lab") openLessonResult(result);
  else if (result.kind === "term") openGlossaryTerm(result.entry.name);
  else if (result.kind === "object") inspect(result.entity);
  else if (isByKey && result.needsConfirmation)
    requestConfirmation(result.action, result.context, searchMessages().confirm);
  else perform(result.action, result.context);
}

function RowText({ result }: { readonly result: SearchResult }): ReactNode {
  if (result.kind === "lesson" || result.kind === "lab" || result.kind === "term")
    return <ResultText result={result} />;
  if (result.kind === "object")
    return (
      <>
        <span translate="no" className="mono truncate">
          {result.label}
        </span>
        <span className="text-xs text-dim">{result.note}</span>
      </>
    );
  const { label, action, context } = result;
  const note = action.disabledReason?.(context) ?? (result.isFault && action.note);
  return (
    <>
      {label}
      {context.entity === contextOf().entity && <kbd translate="no">{keyOf(action)}</kbd>}
      {note && <small className="none">{note}</small>}
    </>
  );
}

function titleOf(result: SearchResult): string {
  if (result.kind === "lesson") return result.entry.lesson.title;
  if (result.kind === "lab") return result.title;
  return result.kind === "term" ? result.entry.name : result.label;
}

const valueOf = (result: SearchResult): string => `${titleOf(result)} ${result.id}`.trim();

const isDisabled = (result: SearchResult): boolean =>
  result.kind === "action" && !isEnabled(result.action, result.context);

/** The results, and a notice if some are missing. */
function useResults(query: string): readonly [readonly SearchResult[], string] {
  const content = useContentIndex();
  const [initial] = useState(initialCommands);
  const [commands] = useState(() => once(() => new CommandIndex()));
  const [hasAllObjects, setHasAllObjects] = useState(false);
  useEffect(() => {
    // The actions are indexed after the palette is drawn, or by the first query.
    const timer = setTimeout(
      () =>
        void commands()
          .addAllObjects()
          .then(() => setHasAllObjects(true)),
    );
    return () => clearTimeout(timer);
  }, [commands]);
  const isEmpty = query.trim() === "";
  const results = useMemo(
    // oxlint-disable-next-line react/memo-dependencies -- see the list of dependencies.
    () => (isEmpty ? initial : search(query, content ?? undefined, commands()).filter(canOpen)),
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- `commands` grows until `hasAllObjects` is set.
    [query, content, hasAllObjects],
  );
  if (isEmpty) return [results, ""];
  const { notLoaded, empty } = searchMessages();
  if (content === null) return [results, notLoaded];
  // Weak matches wait for the lessons, which rank above them.
  if (content === undefined)
    return [results.filter((result) => "match" in result && result.match !== "related"), text.loading];
  // An action or object matches all of the words.
  const unmatched = results.some((result) => "match" in result) ? "" : unmatchedNotice(query, content);
  return [results, results.length === 0 ? `${unmatched} ${empty}`.trim() : unmatched];
}

export function CommandPalette(): ReactNode {
  const words = searchMessages();
  const zoom = usePresentScale();
  const [query, setQuery] = useState("");
  const [results, notice] = useResults(query);
  // The first result stays selected while results arrive, until the user selects another one.
  const [selected, setSelected] = useState<string>();
  const isByKey = useRef(true);
  const list = useRef<HTMLDivElement>(null);
  const enabled = results.filter((result) => !isDisabled(result));
  const values = enabled.map(valueOf);
  const [first] = enabled;
  return (
    <Command.Dialog
      open
      onOpenChange={(palette) => setLayerOpen({ name: "palette" }, palette)}
      label={words.label}
      className="w-[600px] max-w-full"
      style={{ zoom }}
      shouldFilter={false}
      value={values.find((value) => value === selected) ?? values[0] ?? ""}
      onValueChange={(value) => setSelected(value === values[0] ? undefined : value)}
      onKeyDownCapture={() => (isByKey.current = true)}
      onClickCapture={() => (isByKey.current = false)}
      overlayClassName={DIALOG_OVERLAY}
      contentClassName={clsx(
        FLOATING_CARD,
        "fixed left-1/2 top-[12vh] z-dialog w-max max-w-[94vw] -translate-x-1/2 overflow-hidden",
      )}
    >
      <Command.Input
        className="h-11 w-full border-b border-line px-4 text-md font-medium outline-none"
        placeholder={words.placeholder}
        value={query}
        onValueChange={(typed) => {
          setQuery(typed);
          setSelected(undefined);
          list.current?.scrollTo(0, 0);
        }}
      />
      <Command.List ref={list} className="max-h-[50vh] scroll-py-2 overflow-auto p-1.5">
        {results.map((result) => (
          <Command.Item
            key={`${result.kind} ${result.id}`}
            value={valueOf(result)}
            className="menu-item [contain-intrinsic-size:auto_1.5em] [content-visibility:auto]"
            data-result={result.kind}
            disabled={isDisabled(result)}
            onSelect={() => choose(result, isByKey.current)}
          >
            <RowText result={result} />
          </Command.Item>
        ))}
      </Command.List>
      <p role="status" className={notice === "" ? "sr-only" : "px-4 pt-1 pb-3 wrap-anywhere text-mut"}>
        {notice ||
          (query !== "" && first && `${words.found(results.length)}. ${words.first(titleOf(first))}`)}
      </p>
    </Command.Dialog>
  );
}
