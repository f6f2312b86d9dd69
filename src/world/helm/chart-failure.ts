/** A failure that knows its place in the chart. */
import { Failure, type TemplatePlace } from "../kit/kubectl";
import type { ChartError, ValuePath } from "../kit/shared";

export interface ChartFault extends Pick<ChartError, "kind" | "mistake"> {
  /**
   * The places that led to it, the outermost first. A template's file is its name in Helm, `CHART/templates/…`.
   * For `yaml`, the line is one of the template's result.
   */
  readonly places?: readonly TemplatePlace[];
  /** The line is one of the result for another kind too. */
  readonly isInResult?: boolean;
  /** The value that is wrong. */
  readonly value?: ValuePath;
}

export class ChartFailure extends Failure {
  readonly fault: ChartFault;
  /** The message without the hint. */
  readonly summary: string;

  /** @param hint printed after the message */
  constructor(message: string, fault: ChartFault, hint = "") {
    super({ type: "text", message: message + hint });
    this.fault = fault;
    this.summary = message.trimEnd();
  }
}
