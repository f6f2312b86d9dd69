import type { ApiResponse } from "../../../../shared/http/http";
import type { RestClient } from "../../../client/rest-client";
import type { Process } from "../../../../machine/kernel/process";
import type { CriClient } from "../../runtime/cri/client";
import type { KubeletOptions } from "../options";
import type { PodManager } from "../pods/pod-manager";
import type { StatusManager } from "../status/status-manager";
import type { VolumeManager } from "../volumes/volume-manager";

/** Dependencies of the kubelet server. */
export interface ServerParts {
  readonly process: Process;
  readonly options: KubeletOptions;
  readonly cri: CriClient;
  readonly pods: PodManager;
  readonly statuses: StatusManager;
  readonly client: RestClient;
  readonly volumes: VolumeManager;
}

export const TEXT = { "content-type": "text/plain; charset=utf-8" } as const;

/** A plain-text response. The kubelet sends errors as text, not as a Status. */
export function text(status: number, body: string): ApiResponse {
  return { status, headers: TEXT, body };
}
