import type { Node } from "../../../api/types";
import type { EventRecorder } from "../../../client/event-recorder";
import type { RestClient } from "../../../client/rest-client";
import type { Process } from "../../../../machine/kernel/process";
import type { PodPlace } from "../containers/pod-fields";

/** Dependencies of the volume manager. */
export interface VolumeParts {
  readonly process: Process;
  readonly client: RestClient;
  readonly recorder: EventRecorder;
  readonly place: PodPlace;
  /** Returns the latest Node object. */
  readonly node: () => Node | undefined;
  /** Treats every volume type as supported. */
  readonly hasAll: boolean;
  /** Treats every hostPath as existing. */
  readonly hasPaths: boolean;
}
