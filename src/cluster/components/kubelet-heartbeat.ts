/** Parses and validates the kubelet's lease duration and status frequency. */
import { err, ok, type Result } from "../../shared/result";
import { durationOrProblem } from "../../tools/kubectl/cli/duration";
import { DEFAULT_HEARTBEAT, type HeartbeatConfig } from "../../kubernetes/node/kubelet/defaults";
import type { KubeletOptions } from "../../kubernetes/node/kubelet/options";
import { MIN_PERIOD, periodTooShort } from "./tuning-parser";

const decodeError = (reason: string): string =>
  `failed to load kubelet config file, error: failed to decode: ${reason}`;
const typeError = (value: unknown, field: string, type: string): string =>
  `json: cannot unmarshal ${typeof value} into Go struct field KubeletConfiguration.${field} of type ${type}`;

/** Zero in the file means the default. @param flag `--node-status-update-frequency`, or "" */
export function parseHeartbeat(
  file: KubeletOptions["written"],
  flag: string,
): Result<HeartbeatConfig, string> {
  const duration = (field: string): number | string => {
    const value = file?.[field] ?? "0";
    return typeof value === "string" ? durationOrProblem(value) : typeError(value, field, "string");
  };
  const override = flag === "" ? undefined : durationOrProblem(flag);
  if (typeof override === "string")
    return err(
      `failed to parse kubelet flag: invalid argument "${flag}" for "--node-status-update-frequency" flag: ${override}`,
    );
  const update = duration("nodeStatusUpdateFrequency");
  if (typeof update === "string") return err(decodeError(update));
  const lease = file?.["nodeLeaseDurationSeconds"] ?? 0;
  if (typeof lease !== "number" || (lease | 0) !== lease)
    return err(decodeError(typeError(lease, "nodeLeaseDurationSeconds", "int32")));
  if (lease < 0)
    return err(
      "failed to validate kubelet configuration, error: invalid configuration: " +
        "nodeLeaseDurationSeconds must be greater than 0",
    );
  const statusPeriod = override ?? (update || DEFAULT_HEARTBEAT.statusPeriod);
  if (statusPeriod < MIN_PERIOD) return err(periodTooShort("nodeStatusUpdateFrequency"));
  // The file's update frequency, but not the flag's, is also the default of the report frequency.
  const inherits = update > 0 && duration("nodeStatusReportFrequency") === 0;
  return ok({
    leaseSeconds: lease || DEFAULT_HEARTBEAT.leaseSeconds,
    statusPeriod,
    reportPeriod: inherits ? update : DEFAULT_HEARTBEAT.reportPeriod,
  });
}
