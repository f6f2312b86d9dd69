/** Layout of a control loop: the API server on top, the watch down on the left, the write up on the right. */
import { clsx } from "clsx";
import type { ReactNode } from "react";
import type { InsideView } from "../../../../scene/inside/types";
import { insideMessages } from "../../../i18n/inside";
import { InlineIcon } from "../../core/components/component-icon";
import { Card } from "../shared/kit/card";
import type { Form } from "../shared/kit/forms";
import "./loop.css";
import { chain, formsOf, Picture, type Link } from "./picture";
import { Box, useShowsDetails, useStation } from "./station";

interface Leg {
  /** The station that highlights this arrow. */
  readonly station: string;
  readonly label: ReactNode;
  /** The connection is down. */
  readonly isCut?: boolean;
}

/** Explains why the cache is stale. */
export const stalledWatchLabel = ({ isFrozen }: InsideView): string =>
  isFrozen ? insideMessages().faults.watchWaits : insideMessages().controller.watchCut;

/** The label of a vertical arrow, which runs through the `i`. */
export function LegLabel({ leg, way }: { readonly leg: Leg; readonly way: "down" | "up" }): ReactNode {
  const { state, marks } = useStation(leg.station);
  return (
    <p
      className={`leg ${way}`}
      {...(leg.station === "watch" && marks)}
      data-state={leg.isCut ? "failed" : state}
    >
      <i />
      <span>{leg.label}</span>
    </p>
  );
}

const Program = ({ name }: { readonly name: string }): ReactNode => (
  <b>
    <InlineIcon name={name} />
    {name}
  </b>
);

const FORMS = formsOf(44, 25);

interface LoopProps {
  readonly view: InsideView;
  readonly forms?: readonly Form[];
  readonly watch: Leg;
  readonly write?: Leg | undefined;
  /** Target of the write, if it is not the API server. */
  readonly other?: string | undefined;
  /** Shown in the API server's box, instead of its description. */
  readonly source?: ReactNode;
  /** Names the stations' component, since a slide may hide the header. */
  readonly owner?: readonly [component: string, detail: string];
  /** For each arrow between the boxes, the station that highlights it. */
  readonly path: readonly string[];
  /** A part below the component, and its arrows. */
  readonly below?: ReactNode;
  readonly links?: readonly Link[];
  readonly className?: string;
  /** The boxes, in the order of the loop. */
  readonly children: ReactNode;
}

export function Loop(props: LoopProps): ReactNode {
  const { view, forms = FORMS, watch, write, other, source, owner, path, below, links = [] } = props;
  const showsDetails = useShowsDetails();
  const written = useStation(write?.station ?? "");
  const watchLink: Link = {
    from: ".servers > :first-child",
    to: ".stations > :first-child",
    via: ".legs > .down i",
    station: watch.station,
    isWatch: true,
    isFailed: watch.isCut,
  };
  const writeLink = write && {
    from: ".stations > :last-child",
    to: ".servers > :last-child",
    via: ".legs > .up i",
    station: write.station,
    isFailed: write.isCut === true || written.state === "failed",
  };
  return (
    <Picture
      view={view}
      forms={forms}
      links={[watchLink, ...chain(".stations", path), ...(writeLink ? [writeLink] : []), ...links]}
    >
      <div className={clsx("loop", props.className)}>
        <div className="servers">
          <Box as="p" className="row">
            <Program name="kube-apiserver" />
            {source ??
              (showsDetails && other === undefined && (
                <small className="extra">{insideMessages().frame.allFromHere}</small>
              ))}
          </Box>
          {other !== undefined && (
            <Box as="p" className="row">
              <Program name={other} />
            </Box>
          )}
        </div>
        <div className="legs">
          <LegLabel leg={watch} way="down" />
          {write && <LegLabel leg={write} way="up" />}
        </div>
        <Card surface="zone" className="loop-body">
          {owner && (
            <p className="loop-owner">
              <Program name={owner[0]} /> <small>{owner[1]}</small>
            </p>
          )}
          <div className="stations">{props.children}</div>
        </Card>
        {below}
      </div>
    </Picture>
  );
}
