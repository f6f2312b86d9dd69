/** The users' rate, and their last responses. */
import { use, type ReactNode } from "react";
import { applicationMessages } from "../../../i18n/application";
import type { CallEdge } from "../../../../scene/application/types";
import { baseName } from "../../../../shared/text/path";
import { FailedResponses, ResponseMarks, servedVersions } from "../shared/kit/responses";
import { shapeOf } from "../shared/kit/pod-state";
import { fitting } from "../shared/kit/text";
import type { Drawing } from "./drawing";
import { follow } from "./follow";
import { callText, failureOf, rateOf } from "./labels";
import { PADDING, responseGrid } from "./sizes";
import { RequestsContext } from "./use-application";

const MAX_LEGEND = 3;

export const FailedCount = (): ReactNode => <FailedResponses responses={use(RequestsContext).responses} />;

function Responses({
  isIdle,
  hasLegend,
  ...grid
}: ReturnType<typeof responseGrid> & Record<"isIdle" | "hasLegend", boolean>): ReactNode {
  const { responses } = use(RequestsContext);
  return (
    <>
      <ResponseMarks responses={responses} isIdle={isIdle} {...grid} />
      {hasLegend && (
        <p className="application-legend" aria-hidden>
          {servedVersions(responses)
            .slice(-MAX_LEGEND)
            .map((version) => (
              <span key={version.rank}>
                <i data-shape={shapeOf(version)} />
                {version.label}
              </span>
            ))}
        </p>
      )}
    </>
  );
}

interface UsersProps {
  readonly call: CallEdge;
  readonly drawing: Drawing;
  readonly width: number;
  readonly isCompact: boolean;
}

export function UsersBody({ call, drawing, width, isCompact }: UsersProps): ReactNode {
  const words = applicationMessages();
  const isFailing = call.state === "failing" || call.state === "affected";
  const wordings = isFailing
    ? [callText(call), failureOf(call)]
    : [`${rateOf(call)} · ${words.lastResponses}`, rateOf(call)];
  const name = baseName(call.to);
  return (
    <>
      <button
        type="button"
        className="application-call"
        data-call={`users ${call.to}`}
        data-state={call.state}
        title={words.follow(words.users, name)}
        onClick={() => follow(call)}
      >
        <span className="sr-only">{`${words.users} → ${name}: `}</span>
        {fitting(wordings, width - 2 * PADDING.x - 0.4)}
      </button>
      <Responses
        {...responseGrid(width, isCompact)}
        isIdle={call.total === 0}
        hasLegend={drawing.versions.length > 0}
      />
    </>
  );
}
