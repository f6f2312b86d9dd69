/** The provider's disks, and the claims that have none. */
import { Cloud } from "lucide-react";
import type { ReactNode } from "react";
import { displayName, namespacedKey } from "../../../../../../shared/kubernetes/namespaced-name";
import { objectsMessages } from "../../../../../i18n/objects";
import { text } from "../../../../../i18n/text";
import type { VolumeView } from "../../../../../worker/protocol/protocol";
import { entityMark } from "../../../../core/navigation/entity-mark";
import { Card } from "../../../shared/kit/card";
import { useSceneBefore } from "../../../shared/kit/changes";
import { Name } from "../../../shared/kit/text";
import { useSelectedOf } from "../../../shared/use-scene";
import { volumeTitle } from "../../volumes/volume-chip";
import { disksIn } from "./sizes";
import { StorageCard } from "./storage-card";
import type { Listed } from "./use-storage";

const MAX_CLAIMS = 2;

/** @param zone "" for the regional disks */
export function ZoneDisks({ disks, zone }: { readonly disks: Listed; readonly zone: string }): ReactNode {
  const members = disksIn(disks, zone);
  return (
    <div className="storage-zone">
      {members.map((one) => (
        <StorageCard key={one.view.id} storage={one} />
      ))}
      {members.length === 0 && disks.more === 0 && <small>{objectsMessages().disks.noDisks}</small>}
    </div>
  );
}

export const MoreDisks = ({ disks: { more } }: { readonly disks: Listed }): ReactNode =>
  more > 0 && <b className="ml-auto text-(--ink)">{objectsMessages().disks.more(more)}</b>;

/** Holds the disks unless one of them is zonal. */
export function Provider({ disks }: { readonly disks: Listed }): ReactNode {
  const words = objectsMessages().disks;
  return (
    <section className="storage-provider" aria-label={words.provider}>
      <ZoneDisks disks={disks} zone="" />
      <p>
        <Cloud size="1em" aria-hidden />
        <b>{words.provider}</b>
        <MoreDisks disks={disks} />
      </p>
    </section>
  );
}

export function UnboundClaims({ claims }: { readonly claims: readonly VolumeView[] }): ReactNode {
  const [before, selected] = [useSceneBefore(), useSelectedOf("volume")];
  const more = claims.length - MAX_CLAIMS;
  return (
    <Card surface="zone" className="placement-waiting" data-claims>
      <p>{objectsMessages().disks.withoutVolume}</p>
      <div className="placed-pods">
        {claims.slice(0, MAX_CLAIMS).map((claim) => (
          <Card
            key={claim.id}
            as="button"
            className="storage-claim"
            isInactive
            isSelected={selected === claim.id}
            change={before && !before.volumes[claim.id] ? "new" : undefined}
            data-entity={entityMark("volume", claim.id)}
            data-volume={namespacedKey(claim)}
            aria-label={volumeTitle(claim)}
            title={volumeTitle(claim)}
          >
            <Name name={displayName(claim)} />
            {`${claim.state === "lost" ? "Lost" : "Pending"} · ${claim.size}`}
          </Card>
        ))}
        {more > 0 && <p>{text.stage.more(more)}</p>}
      </div>
    </Card>
  );
}
