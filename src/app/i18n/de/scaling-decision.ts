/** German messages for an autoscaler's last decision. */
import type { ScalingDecision } from "../../../scene/application/scaling-decision";
import { decimalText, exactSpanText } from "../units";

const METRICS: ReadonlyMap<string, string> = new Map([
  ["cpu", "Die CPU-Nutzung"],
  ["memory", "Die RAM-Nutzung"],
]);
const RULES = { up: "behavior.scaleUp", down: "behavior.scaleDown" };
const NEEDS = { up: "Die Last braucht mehr Replicas", down: "Weniger Replicas würden reichen" };

function demandText(decision: Extract<ScalingDecision, { metric: string }>): string {
  const { metric, current, target, replicas, needed, hasOthers } = decision;
  const name = METRICS.get(metric) ?? metric;
  if (decision.cause === "tolerance")
    return (
      `${name} liegt bei ${current}, das Ziel bei ${target}. ` +
      `Abweichungen bis ${decimalText(decision.percent)}% des Ziels ignoriert der Autoscaler.`
    );
  const formula = `${name} verlangt ${replicas} × ${current} / ${target} Replicas, aufgerundet ${needed}.`;
  if (decision.cause === "unconfirmed")
    return (
      `${formula} Die Zahl bleibt bis zur nächsten Prüfung, ` +
      "oder solange Pods nicht bereit oder ohne Messwert sind."
    );
  return hasOthers ? `${formula} Die Metrik mit dem höchsten Bedarf entscheidet.` : formula;
}

export function scalingDecisionText(decision: ScalingDecision): string {
  switch (decision.cause) {
    case "unchecked":
      return "Der Autoscaler hat den aktuellen Stand noch nicht geprüft.";
    case "zero":
      return "Der Autoscaler ist abgeschaltet, solange sein Ziel 0 Replicas hat.";
    case "failed":
      return `Der Autoscaler kann nicht skalieren. Kubernetes meldet: ${decision.message}`;
    case "scaled":
      return `Der Autoscaler hat die Replicas von ${decision.replicas} auf ${decision.desired} geändert.`;
    case "min":
      return `${NEEDS.down}, aber minReplicas ist ${decision.replicas}.`;
    case "max":
      return `${NEEDS.up}, aber maxReplicas ist ${decision.replicas}.`;
    case "stabilized":
      return (
        `${NEEDS[decision.way]}. Der Autoscaler wartet, bis das ` +
        `${exactSpanText(decision.window)} lang gilt (sein Stabilisierungsfenster).`
      );
    case "rate":
      return `${NEEDS[decision.way]}, aber ${RULES[decision.way]} erlaubt in diesem Zeitraum keine weitere Änderung.`;
    case "disabled":
      return `${NEEDS[decision.way]}, aber ${RULES[decision.way]} hat selectPolicy: Disabled.`;
    default:
      return demandText(decision);
  }
}
