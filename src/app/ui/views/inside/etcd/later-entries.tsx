import type { ReactNode } from "react";
import type { EtcdPicture } from "../../../../../scene/inside/etcd-types";
import type { InsideView } from "../../../../../scene/inside/types";
import { insideMessages } from "../../../../i18n/inside";
import { Name } from "../../shared/kit/text";
import { TruncatedList } from "../lists";
import { Box, useStation } from "../station";
import { labelOf } from "./stations";

const MAX_LATER_ENTRIES = 4;

/** Summarizes the entries after the open one. Status updates are only counted, except those of pods. */
export function LaterEntries({
  view: { round, picture },
}: {
  readonly view: InsideView<EtcdPicture>;
}): ReactNode {
  const words = insideMessages().etcd;

  const position = picture.rounds.findIndex(({ id }) => id === round?.id);
  const later = picture.rounds.slice(position + 1).filter(({ index }) => index !== undefined);
  if (!useStation("apply").isReached || position < 0 || later.length === 0) return null;
  return (
    <Box surface="zone" className="later-entries">
      <h3 className="heading">{words.later}</h3>

      <TruncatedList max={MAX_LATER_ENTRIES} total={later.length}>
        {later
          .filter((entry) => entry.deed !== "status" || entry.kind === "Pod")
          .map((entry) => (
            <p key={entry.id} title={labelOf(entry)}>
              {entry.kind}: {words.operations[entry.deed]}{" "}
              <small>
                <Name name={entry.name} />
              </small>
            </p>
          ))}
      </TruncatedList>
    </Box>
  );
}
