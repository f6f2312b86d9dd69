/** The users' last responses, which are all that monitoring shows of an incident. */
import { Users } from "lucide-react";
import type { ReactNode } from "react";
import type { UserResponses as Responses } from "../../../../../shared/contracts/incidents";
import { incidentMessages } from "../../../../i18n/incidents";
import { Card } from "../../../core/components/card";
import { useQuery } from "../../../core/scene/use-query";
import { sendToWorker } from "../../../core/session/worker-connection";

const COUNT = 18;

const query = (at: number | undefined): Promise<Responses> =>
  sendToWorker({ t: "user-responses", at, count: COUNT });
const noInputs = (): readonly unknown[] => [];

export function UserResponses(): ReactNode {
  const responses = useQuery(query, noInputs);
  return responses === undefined || responses instanceof Error ? null : <ResponsesCard {...responses} />;
}

export function ResponsesCard({ site, errors }: Responses): ReactNode {
  if (errors.length === 0) return null;
  const words = incidentMessages().users;
  const last = errors.at(-1);
  const okCount = errors.filter((error) => error === "").length;
  return (
    <Card className="grid grid-cols-1 gap-0.5 px-3 py-1.5">
      <div className="flex flex-wrap items-center gap-x-1.5 font-semibold">
        <Users className="size-[1em] flex-none" role="img" aria-label={words.title} />
        <span className="flex-1" translate="no">
          {site.replace(/\/$/, "") || words.title}
        </span>
        <span translate="no" className={`min-w-0 wrap-anywhere ${last ? "text-bad" : "text-good"}`}>
          {last || words.ok}
        </span>
      </div>
      <div
        role="img"
        aria-label={words.summary(okCount, errors.length)}
        className="grid grid-cols-18 text-center leading-5"
      >
        {errors.map((error, index) => (
          <span key={index} translate="no" className={error ? "text-bad" : "text-good"}>
            {error ? "✕" : "●"}
          </span>
        ))}
      </div>
    </Card>
  );
}
