/** Browses a member's keys as folders and shows the selected value. */
import type { MouseEvent, ReactNode } from "react";
import type { KeysView } from "../../../../../scene/inside/etcd-types";
import { Button } from "../../../core/components/button";
import { insideMessages } from "../../../../i18n/inside";
import { chooseDetail } from "../../../core/navigation/inside";
import { TruncatedList } from "../lists";
import { Box, Heading, useStation } from "../station";

/** Opening a folder unmounts its button, so move focus to the list first. */
function open({ currentTarget }: MouseEvent, path: string): void {
  if (path.endsWith("/")) currentTarget.parentElement?.focus();
  chooseDetail(path);
}

function reveal(chosen: HTMLElement | null): void {
  const list = chosen?.parentElement;
  if (list) list.scrollTop = chosen.offsetTop - (list.clientHeight - chosen.offsetHeight) / 2;
}

function Folder({ folder, children, childCount, value }: KeysView): ReactNode {
  const words = insideMessages().etcd;
  return (
    <>
      <button
        type="button"
        className="key-folder"
        title={words.up}
        onClick={() => chooseDetail(folder.replace(/[^/]+\/$/, ""))}
      >
        ‹&nbsp;{folder.replaceAll(/(?<=.)\//g, "/\u200b")}
      </button>
      <div className="key-list scrolling" tabIndex={-1}>
        <TruncatedList max={children.length} total={childCount}>
          {children.map(({ name, keys }) => {
            const path = folder + name;
            const isChosen = path === value?.key;
            return (
              <button
                key={path}
                ref={isChosen ? reveal : undefined}
                type="button"
                aria-current={isChosen}
                onClick={(event) => open(event, path)}
              >
                {name} <span className="flex-none text-mut">{name.endsWith("/") && keys}</span>
              </button>
            );
          })}
        </TruncatedList>
      </div>
      {value && (
        <>
          <pre
            className="scrolling"
            translate="no"
            key={value.key}
            role="group"
            aria-label={value.key}
            tabIndex={0}
            data-encrypted={value.isEncrypted}
          >
            {value.text}
          </pre>
          <small>{value.isEncrypted ? words.encrypted : words.plain}</small>
        </>
      )}
    </>
  );
}

export function Keys({
  keys,
  isBrowsed,
}: {
  readonly keys: KeysView | undefined;
  readonly isBrowsed: boolean;
}): ReactNode {
  const words = insideMessages().etcd;

  const { isReached } = useStation("apply");
  return (
    <Box className="etcd-keys">
      <div className="flex justify-between">
        <Heading title={words.keeps} term={keys ? words.size(keys.total, keys.revision) : words.noKeys} />
        {isBrowsed && (
          <Button className="flex-none" onClick={() => chooseDetail("")}>
            {words.close}
          </Button>
        )}
      </div>
      {keys && <Folder {...keys} value={isBrowsed || isReached ? keys.value : undefined} />}
    </Box>
  );
}
