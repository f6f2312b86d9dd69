/** English messages for the picture of a rendered Helm chart. */
import { plural } from "./plural";

export const chart = {
  label: (name: string, release: string) =>
    `The values, a template and its result, of the chart ${name} for the release ${release}`,
  none: "No chart has been rendered yet. Run helm template, helm install or helm upgrade.",
  forgotten: "The chart of this Helm command is no longer kept.",
  unknownTemplate: (name: string, template: string) => `The chart ${name} has no template ${template}.`,
  kept: (release: string) => `kept from ${release}`,
  result: "Result",
  error: "Error",
  empty: "empty",
  lines: (count: number) => plural(count, "line"),
  more: (count: number) => `${count} more`,
  unused: "not used",
  readIn: (template: string) => `in ${template}`,
  /** For screen readers. */
  spoken: {
    overridden: "overridden",
    failed: "has the error",
    readAt: (line: number) => `read in line ${line}`,
    line: (line: number) => `Line ${line}:`,
    from: (line: number) => `From line ${line}:`,
  },
};

export type ChartMessages = typeof chart;
