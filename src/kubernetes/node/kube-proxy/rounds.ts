/** kube-proxy's rounds for the inside view. The subject of each is a Service. */
import type { WatchChange } from "../../client/sync-round";
import type { RpcResult } from "../../../machine/kernel/exchange";
import { Round } from "../../../machine/kernel/round";
import type { Micros } from "../../../machine/kernel/time";
import type { ServicePortInfo } from "./service-ports";

/** One change of rules. */
export class RulesRound extends Round {
  change: WatchChange | undefined;
  before: readonly ServicePortInfo[] = [];
  ports: readonly ServicePortInfo[] = [];
}

/** Traces one request through the rules. The kube-proxy process is not on the data path and may have exited. */
export class RequestRound extends Round {
  port: ServicePortInfo | undefined;
  source = "";
  /** When the rule matched, and the endpoint it selected. */
  matchedAt: Micros | undefined;
  target: string | undefined;
  response: RpcResult | undefined;
}
