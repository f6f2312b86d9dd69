/** The Prometheus text exposition format. */

export type Row = readonly [labels: Readonly<Record<string, string>>, value: number];

export const EXPOSITION = { "content-type": "text/plain; version=0.0.4; charset=utf-8" };

/** Formats a metric family. Names that end in `_total` are counters. */
export function family(name: string, help: string, rows: readonly Row[] | number): string {
  const lines = (typeof rows === "number" ? [[{}, rows] as const] : rows).map(([labels, value]) => {
    const pairs = Object.entries(labels).map(([key, text]) => `${key}=${JSON.stringify(text)}`);
    return `${name}${pairs.length > 0 ? `{${pairs.join(",")}}` : ""} ${value}\n`;
  });
  const type = name.endsWith("_total") ? "counter" : "gauge";
  return `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${lines.join("")}`;
}
