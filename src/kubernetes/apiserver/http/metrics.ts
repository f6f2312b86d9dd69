/**
 * `/metrics` in Prometheus format, limited to what the simulation counts (apiserver
 * `pkg/endpoints/metrics/metrics.go`).
 */
import { compareText } from "../../../shared/text/compare";
import type { ApiResponse } from "../../../shared/http/http";
import { versionInfo, versionOf } from "../../../shared/kubernetes/version";
import { EPOCH_SECONDS } from "../../../shared/pki/authorities";
import { SECOND } from "../../../machine/kernel/time";
import type { Server } from "../server";
import { TEXT_HEADERS } from "./reply";

type Row = readonly [labels: Readonly<Record<string, string>>, value: number];

/** Upstream's verb labels are uppercase, and include LIST. */
const verbOf = (verb: string): string =>
  verb === "deletecollection" ? "DELETECOLLECTION" : verb.toUpperCase();

function family(name: string, type: "counter" | "gauge", help: string, rows: readonly Row[]): string {
  const lines = rows.map(([labels, value]) => {
    const text = Object.entries(labels).map(([key, one]) => `${key}="${one}"`);
    return `${name}${text.length > 0 ? `{${text.join(",")}}` : ""} ${value}`;
  });
  return [`# HELP ${name} ${help}`, `# TYPE ${name} ${type}`, ...lines.toSorted(compareText)].join("\n");
}

export function metricsResponse(server: Server): ApiResponse {
  const { process, caches, requests, served } = server;
  const version = versionInfo(versionOf(process));
  const { major, minor, gitVersion, gitCommit, gitTreeState, buildDate, goVersion, compiler, platform } =
    version;
  const build = {
    build_date: buildDate,
    compiler,
    git_commit: gitCommit,
    git_tree_state: gitTreeState,
    git_version: gitVersion,
    go_version: goVersion,
    major,
    minor,
    platform,
  };
  const counted = requests.all().map(({ code, verb, group, version, resource, subresource, count }): Row => {
    return [
      {
        code: String(code),
        component: "apiserver",
        dry_run: "",
        group,
        resource,
        subresource,
        verb: verbOf(verb),
        version,
      },
      count,
    ];
  });
  const stored = served
    .all()
    .filter((def) => !def.virtual && def.conversion === undefined)
    .map((def): Row => {
      const { group, resource } = def;
      return [{ resource: group === "" ? resource : `${resource}.${group}` }, caches.of(def).size];
    });
  const families = [
    family(
      "apiserver_request_total",
      "counter",
      "[STABLE] Counter of apiserver requests for each verb, resource and HTTP response code.",
      counted,
    ),
    family(
      "apiserver_storage_objects",
      "gauge",
      "[STABLE] Number of stored objects at the time of last check split by kind.",
      stored,
    ),
    family(
      "kubernetes_build_info",
      "gauge",
      "[ALPHA] A metric with a constant '1' value, labeled by what the server was built from.",
      [[build, 1]],
    ),
    family("process_resident_memory_bytes", "gauge", "Resident memory size in bytes.", [
      [{}, process.memoryBytes],
    ]),
    family("process_start_time_seconds", "gauge", "Start time of the process since unix epoch in seconds.", [
      [{}, EPOCH_SECONDS + process.startedAt / SECOND],
    ]),
  ];
  return { status: 200, headers: TEXT_HEADERS, body: `${families.join("\n")}\n` };
}
