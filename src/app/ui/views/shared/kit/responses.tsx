/** The users' last responses: a mark for each, in the shape of the version that served it, or a cross. */
import type { ReactNode } from "react";
import { text } from "../../../../i18n/text";
import type { UserResponse } from "../../../../../scene/application/types";
import type { TrafficView } from "../../../../../scene/model/health";
import type { Version } from "../../../../../scene/model/pods";
import { styleVars } from "../../../core/components/style-vars";
import { shapeOf } from "./pod-state";
import "./responses.css";

type Response = Pick<UserResponse, "isOk"> & Partial<UserResponse>;

interface Props {
  readonly responses: readonly Response[];
}

/** The users' last responses in a scene. */
export function responsesOf(traffic: TrafficView | undefined): Response[] {
  const { responses = [], servedBy = [] } = traffic ?? {};
  let served = 0;
  return responses.map((isOk) => ({ isOk, version: isOk ? servedBy[served++] : undefined }));
}

const failuresOf = (responses: readonly Response[]): number => responses.filter(({ isOk }) => !isOk).length;

export function servedVersions(responses: readonly Response[]): Version[] {
  const served = responses.flatMap(({ isOk, version }) => (isOk && version ? version : []));
  return [...new Map(served.map((one) => [one.rank, one])).values()].sort((a, b) => a.rank - b.rank);
}

export function FailedResponses({ responses }: Props): ReactNode {
  const failed = failuresOf(responses);
  return (
    <b className={failed > 0 ? "text-bad" : "text-good"} data-failed={failed}>
      {text.stage.failedCount(failed)}
    </b>
  );
}

interface MarksProps extends Props {
  readonly columns: number;
  /** The side of a mark, in em. */
  readonly size: number;
  readonly isIdle?: boolean;
}

export function ResponseMarks({ responses, columns, size, isIdle }: MarksProps): ReactNode {
  const counts = servedVersions(responses).map(
    ({ label }) =>
      [label, responses.filter(({ isOk, version }) => isOk && version?.label === label).length] as const,
  );
  return (
    <div
      className="application-responses"
      role="img"
      aria-label={[
        text.stage.responses(responses.length, failuresOf(responses)),
        ...counts.map(([label, count]) => text.stage.servedBy(label, count)),
      ].join(" ")}
      data-idle={isIdle || undefined}
      style={styleVars({ "--columns": columns, "--size": `${size}em` })}
    >
      {responses.map(({ isOk, version, pod }, index) => (
        // A place keeps its element, so that a new response changes only the marks that differ.
        <i
          key={index}
          data-response={isOk ? "ok" : "failed"}
          data-shape={shapeOf(version)}
          data-version={version?.label}
          data-served-by={pod}
        />
      ))}
    </div>
  );
}
