/** Offers three commands in a student's first incident. They tell nothing about its fault, so they are no hints. */
import type { ReactNode } from "react";
import type { IncidentTopic } from "../../../../shared/contracts/incidents";
import { incidentMessages } from "../../../i18n/incidents";
import { Button } from "../../core/components/button";
import { incidentRecordOf } from "../../core/incidents/incident-progress";
import { useProgress } from "../../core/progress/progress-store";
import { writeAtPrompt } from "../../core/session/typing";
import { lessonMessages } from "../lessons/messages";
import type { OpenIncident } from "./incident-store";

const COMMANDS = ["kubectl get pods", "kubectl get nodes", "kubectl events"];
const PLACEHOLDER = "NAME";
/** The unit on containers teaches only these. */
const POD_COMMANDS = [
  "kubectl get pods",
  `kubectl describe pod ${PLACEHOLDER}`,
  `kubectl logs ${PLACEHOLDER}`,
];
const TOPIC_COMMANDS: Readonly<Partial<Record<IncidentTopic, readonly string[]>>> = {
  containers: POD_COMMANDS,
  helm: ["helm list", "kubectl get pods", "kubectl events"],
};

export function StartingCommands({ open }: { readonly open: OpenIncident }): ReactNode {
  const isFirst = useProgress((state) =>
    state.incidents.every((one) => one === incidentRecordOf(open, state)),
  );
  const { toTerminal, replacePlaceholder } = lessonMessages();
  const label = incidentMessages().cause.startWith;
  return (
    isFirst && (
      <div role="group" aria-label={label} className="flex flex-wrap gap-1.5 text-smaller">
        <span className="w-full text-mut" aria-hidden>
          {label}
        </span>
        {(TOPIC_COMMANDS[open.incident.topic] ?? COMMANDS).map((text) => (
          <Button
            key={text}
            className="mono px-1.5 text-smaller text-ink phone:h-9"
            translate="no"
            title={toTerminal}
            data-starting-command
            onClick={() =>
              writeAtPrompt({
                text,
                placeholders: text.includes(PLACEHOLDER) ? [PLACEHOLDER] : [],
                notice: replacePlaceholder,
              })
            }
          >
            {text}
          </Button>
        ))}
      </div>
    )
  );
}
